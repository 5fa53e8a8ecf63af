package coffer.node.storage.erasure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import coffer.node.peer.placement.Code;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other tests use one kernel, whichever the machine has; this one needs both. */
@Tag("slow")
class IsalKernelIT {

  @ParameterizedTest
  @ValueSource(ints = {1, 15, 16, 17, 63, 65, 2047, 2049, 16_383, 16_384, 16_385, 65_552})
  void bothKernelsComputeTheSameAndNothingBeyondTheLength(int length) {
    var isal =
        IsalKernel.load(IsalKernel.LIBRARY)
            .orElseThrow(() -> new AssertionError("ISA-L is not installed (Debian: libisal2)"));
    var random = new SplittableRandom(length);
    for (int sources = 2; sources <= Code.DATA_MAX; sources++) {
      var in = new byte[sources][length + 3];
      Arrays.stream(in).forEach(random::nextBytes);
      for (int targets = 1; targets <= Code.WIDTH_MAX; targets++) {
        var factors = new int[targets][];
        Arrays.setAll(factors, _ -> random.ints(in.length, 0, 256).toArray());
        assertArrayEquals(
            product(Kernels.PLAIN, factors, in, length),
            product(isal, factors, in, length),
            sources + " cells to " + targets);
      }
    }
  }

  private static byte[][] product(Kernel kernel, int[][] factors, byte[][] in, int length) {
    var out = new byte[factors.length][length + 3];
    Arrays.stream(out).forEach(cell -> Arrays.fill(cell, (byte) 7));
    kernel.multiply(factors, in, out, length);
    return out;
  }
}
