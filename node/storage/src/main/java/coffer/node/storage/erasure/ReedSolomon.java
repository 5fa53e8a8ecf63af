package coffer.node.storage.erasure;

import coffer.node.peer.placement.Code;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The computation of some shards of a code from any k others. Safe for use by several threads.
 *
 * <p>Data shards are the data. Parity shard {@code r}, from k on, is the sum of {@code data[c] / (r
 * XOR c)} in {@link Galois}: the Cauchy matrix of ISA-L's {@code gf_gen_cauchy1_matrix}. Must never
 * change.
 */
public final class ReedSolomon {
  private final int sources;

  /** For each target, the factor of each source. */
  private final int[][] factors;

  private ReedSolomon(int sources, int[][] factors) {
    this.sources = sources;
    this.factors = factors;
  }

  /** Whether ISA-L computes the codes. */
  public static boolean isNative() {
    return Kernels.FASTEST instanceof IsalKernel;
  }

  /** From the data shards to the parity shards. */
  public static ReedSolomon encoding(Code code) {
    return new ReedSolomon(
        code.data(), rows(code, IntStream.range(code.data(), code.width()).toArray()));
  }

  /**
   * From any shards to any others.
   *
   * @param sources the numbers of k distinct shards, in any order
   */
  public static ReedSolomon of(Code code, int[] sources, int[] targets) {
    if (sources.length != code.data()) {
      throw new IllegalArgumentException("code %s needs %d shards".formatted(code, code.data()));
    }
    var toData = Galois.inverse(rows(code, sources));
    return new ReedSolomon(
        code.data(),
        Arrays.stream(rows(code, targets))
            .map(row -> Galois.times(row, toData))
            .toArray(int[][]::new));
  }

  /**
   * Computes cells of a stripe from k others.
   *
   * @param cells by the number of their shard; gets those of the targets
   * @param arrays gives an array of the length for each target
   */
  public static void decode(
      Code code,
      byte[][] cells,
      List<Integer> sources,
      List<Integer> targets,
      int length,
      IntFunction<byte[]> arrays) {
    targets.forEach(shard -> cells[shard] = arrays.apply(length));
    of(code, numbers(sources), numbers(targets))
        .compute(pick(cells, sources), pick(cells, targets), length);
  }

  private static int[] numbers(List<Integer> shards) {
    return shards.stream().mapToInt(Integer::intValue).toArray();
  }

  private static byte[][] pick(byte[][] cells, List<Integer> shards) {
    return shards.stream().map(shard -> cells[shard]).toArray(byte[][]::new);
  }

  private static int[][] rows(Code code, int[] shards) {
    var rows = new int[shards.length][code.data()];
    for (int at = 0; at < shards.length; at++) {
      int shard = Objects.checkIndex(shards[at], code.width());
      if (shard < code.data()) {
        rows[at][shard] = 1;
      } else {
        Arrays.setAll(rows[at], column -> Galois.inverse(shard ^ column));
      }
    }
    return rows;
  }

  /**
   * Computes one stripe.
   *
   * @param in a cell of each source, in their order
   * @param out for a cell of each target; what they held does not matter
   * @param length of the cells; the arrays may be longer
   */
  public void compute(byte[][] in, byte[][] out, int length) {
    compute(in, out, length, BlockListener.NONE);
  }

  void compute(byte[][] in, byte[][] out, int length, BlockListener listener) {
    if (in.length != sources || out.length != factors.length) {
      throw new IllegalArgumentException("not the cells of these shards");
    }
    Kernels.FASTEST.multiply(factors, in, out, length, listener);
  }
}
