package coffer.node.runtime.pace;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * Numbers of requests by kind and latency. Only requests of one kind are compared, since a large
 * upload takes long by nature. The bins of latency are an eighth of an octave wide, from 16 µs to
 * about a minute. Immutable.
 */
final class Latencies {
  static final int READ = 0;
  static final int OTHER = 1;
  private static final int FIRST_UPLOAD = 2;
  static final int KINDS = 9;

  static final int BINS_PER_OCTAVE = 8;
  static final int BINS = 22 * BINS_PER_OCTAVE;
  static final int CELLS = KINDS * BINS;
  static final Latencies NONE = of(cell -> 0);

  private static final int FIRST_OCTAVE = 14;
  private static final int ENTRY_BYTES = Short.BYTES + Long.BYTES;

  private final long[] counts;

  private Latencies(long[] counts) {
    this.counts = counts;
  }

  static Latencies of(IntToLongFunction countOfCell) {
    var counts = new long[CELLS];
    Arrays.setAll(counts, countOfCell);
    return new Latencies(counts);
  }

  /** The kind of an upload: below 64 KiB, and one for each further factor of 4. */
  static int upload(long bytes) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(bytes >>> 16);
    return Math.min(KINDS - 1, FIRST_UPLOAD + (bits + 1) / 2);
  }

  static int cell(int kind, long nanos) {
    long least = Math.max(nanos, 1L << FIRST_OCTAVE);
    int octave = Long.SIZE - 1 - Long.numberOfLeadingZeros(least);
    int eighth = (int) (least >>> (octave - 3)) & (BINS_PER_OCTAVE - 1);
    return kind * BINS + Math.min(BINS - 1, (octave - FIRST_OCTAVE) * BINS_PER_OCTAVE + eighth);
  }

  Latencies plus(Latencies other) {
    return of(cell -> counts[cell] + other.counts[cell]);
  }

  /** What was counted since; a node that has restarted counts from 0 again. */
  Latencies since(Latencies earlier) {
    return of(cell -> Math.max(0, counts[cell] - earlier.counts[cell]));
  }

  long count() {
    return Arrays.stream(counts).sum();
  }

  long count(int kind) {
    return above(kind, -1);
  }

  /** Number of the kind's requests in later bins. */
  long above(int kind, int bin) {
    return Arrays.stream(counts, kind * BINS + Math.min(BINS, bin + 1), (kind + 1) * BINS).sum();
  }

  /** The first bin that at most this share of the kind's requests lie above. */
  int binBelow(int kind, double share) {
    long above = count(kind);
    double most = above * share;
    int bin = -1;
    while (above > most) {
      bin++;
      above -= counts[kind * BINS + bin];
    }
    return bin;
  }

  /** For each cell that is not 0: its number in 2 bytes and its count in 8, big-endian. */
  byte[] encoded() {
    var bytes = ByteBuffer.allocate(CELLS * ENTRY_BYTES);
    for (int cell = 0; cell < CELLS; cell++) {
      if (counts[cell] != 0) {
        bytes.putShort((short) cell).putLong(counts[cell]);
      }
    }
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  /** Skips cells that only a later version has. */
  static Latencies decode(ByteBuffer bytes) {
    var counts = new long[CELLS];
    while (bytes.remaining() >= ENTRY_BYTES) {
      int cell = Short.toUnsignedInt(bytes.getShort());
      long count = bytes.getLong();
      if (cell < CELLS) {
        counts[cell] = count;
      }
    }
    return new Latencies(counts);
  }
}
