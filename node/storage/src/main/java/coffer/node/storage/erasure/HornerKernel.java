package coffer.node.storage.erasure;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The product of a matrix and cells, eight bytes at a time. Horner's rule over the bits of the
 * factors needs only doubling and XOR, in loops that the JIT compiler turns into vector
 * instructions.
 */
final class HornerKernel {
  /** The blocks of all sources stay in a core's first cache. */
  private static final int WORDS = 256;

  private static final int BLOCK_BYTES = WORDS * Long.BYTES;
  private static final long TOP_BITS = 0x8080808080808080L;
  private static final long REDUCTION = 0x1d1d1d1d1d1d1d1dL;
  private static final long[] ZEROS = new long[WORDS];

  private HornerKernel() {}

  static void multiply(int[][] factors, byte[][] in, byte[][] out, int length) {
    var blocks = new long[in.length][WORDS];
    var sum = new long[WORDS];
    var steps = Arrays.stream(factors).map(row -> steps(row, blocks)).toArray(long[][][][]::new);
    for (int from = 0; from < length; from += BLOCK_BYTES) {
      int bytes = Math.min(BLOCK_BYTES, length - from);
      for (int source = 0; source < in.length; source++) {
        MemorySegment.copy(
            in[source],
            from,
            MemorySegment.ofArray(blocks[source]),
            ValueLayout.JAVA_BYTE,
            0,
            bytes);
      }
      for (int target = 0; target < out.length; target++) {
        evaluate(steps[target], sum);
        MemorySegment.copy(
            MemorySegment.ofArray(sum), ValueLayout.JAVA_BYTE, 0, out[target], from, bytes);
      }
    }
  }

  /** For each bit, from the highest that any factor has, the blocks whose factor has it. */
  private static long[][][] steps(int[] row, long[][] blocks) {
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Arrays.stream(row).max().orElse(0));
    return IntStream.range(0, bits)
        .map(step -> 1 << (bits - 1 - step))
        .mapToObj(
            bit ->
                IntStream.range(0, row.length)
                    .filter(at -> (row[at] & bit) != 0)
                    .mapToObj(at -> blocks[at])
                    .toArray(long[][]::new))
        .toArray(long[][][]::new);
  }

  private static void evaluate(long[][][] steps, long[] sum) {
    Arrays.fill(sum, 0);
    for (int step = 0; step < steps.length; step++) {
      var terms = steps[step];
      int next = 0;
      if (step > 0) {
        doubleAndAdd(sum, term(terms, 0), term(terms, 1));
        next = 2;
      }
      for (; next < terms.length; next += 3) {
        add(sum, terms[next], term(terms, next + 1), term(terms, next + 2));
      }
    }
  }

  private static long[] term(long[][] terms, int at) {
    return at < terms.length ? terms[at] : ZEROS;
  }

  private static void doubleAndAdd(long[] sum, long[] one, long[] other) {
    for (int at = 0; at < sum.length; at++) {
      long word = sum[at];
      long top = word & TOP_BITS;
      sum[at] = ((word ^ top) << 1) ^ ((top - (top >>> 7)) & REDUCTION) ^ one[at] ^ other[at];
    }
  }

  private static void add(long[] sum, long[] first, long[] second, long[] third) {
    for (int at = 0; at < sum.length; at++) {
      sum[at] ^= first[at] ^ second[at] ^ third[at];
    }
  }
}
