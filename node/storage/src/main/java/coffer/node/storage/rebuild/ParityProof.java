package coffer.node.storage.rebuild;

import coffer.node.peer.placement.Code;
import coffer.node.storage.erasure.ReedSolomon;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The proof that new parity is right. Nothing else can tell until the day that it is needed, and
 * the copies are deleted on its word.
 */
final class ParityProof {
  private static final int SAMPLES = 8;

  private ParityProof() {}

  /**
   * Throws {@link WrongRebuildException} unless the parity of a stripe gives its data back.
   *
   * @param cells of all shards, by number
   */
  static void require(Code code, byte[][] cells, int length) {
    if (!decodes(code, cells, length) || !followsTheFormat(code, cells, length)) {
      throw new WrongRebuildException("the computed parity of code " + code + " is wrong");
    }
  }

  /** Each parity shard takes the place of a data shard once. */
  private static boolean decodes(Code code, byte[][] cells, int length) {
    for (int first = code.data(); first < code.width(); first += code.data()) {
      int lost = Math.min(code.data(), code.width() - first);
      var sources =
          IntStream.concat(IntStream.range(first, first + lost), IntStream.range(lost, code.data()))
              .toArray();
      var decoded = new byte[lost][length];
      ReedSolomon.of(code, sources, IntStream.range(0, lost).toArray())
          .compute(
              Arrays.stream(sources).mapToObj(at -> cells[at]).toArray(byte[][]::new),
              decoded,
              length);
      if (!IntStream.range(0, lost)
          .allMatch(at -> Arrays.equals(decoded[at], 0, length, cells[at], 0, length))) {
        return false;
      }
    }
    return true;
  }

  /** A wrong matrix would undo itself in the decoding, so a few bytes are computed without it. */
  private static boolean followsTheFormat(Code code, byte[][] cells, int length) {
    for (int parity = code.data(); parity < code.width(); parity++) {
      for (int sample = 0; sample < SAMPLES; sample++) {
        int at = (int) ((long) length * sample / SAMPLES);
        // The sum of data[c] / (parity XOR c), as one fraction.
        int numerator = 0;
        int denominator = 1;
        for (int data = 0; data < code.data(); data++) {
          numerator = times(numerator, parity ^ data) ^ times(cells[data][at] & 0xff, denominator);
          denominator = times(denominator, parity ^ data);
        }
        if (times(cells[parity][at] & 0xff, denominator) != numerator) {
          return false;
        }
      }
    }
    return true;
  }

  private static int times(int one, int other) {
    int product = 0;
    for (int bit = Byte.SIZE - 1; bit >= 0; bit--) {
      product = (product << 1) ^ (product >> 7) * 0x11d ^ (other >> bit & 1) * one;
    }
    return product;
  }
}
