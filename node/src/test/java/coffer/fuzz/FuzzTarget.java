package coffer.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A parser that must accept or properly refuse any input. {@link Fuzzer} lists them. */
public interface FuzzTarget {
  /**
   * Parses an input, and checks what must hold for the result. Any exception is a finding.
   *
   * @return false if the parser has refused it in the way that its callers expect
   */
  boolean accepts(byte[] input) throws Exception;

  /** The input as a connection might deliver it: in pieces whose size depends on its length. */
  static List<byte[]> pieces(byte[] input) {
    int size = 1 + input.length % 13 + input.length / 128;
    var pieces = new ArrayList<byte[]>();
    for (int at = 0; at < input.length; at += size) {
      pieces.add(Arrays.copyOfRange(input, at, Math.min(input.length, at + size)));
    }
    return pieces;
  }

  /** One of several parsers, chosen by the first byte of the input. */
  static <T> T chosen(List<T> parsers, byte[] input) {
    return parsers.get(input.length == 0 ? 0 : Byte.toUnsignedInt(input[0]) % parsers.size());
  }

  /** The input after the byte that has {@linkplain #chosen chosen} its parser. */
  static byte[] rest(byte[] input) {
    return Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
  }
}
