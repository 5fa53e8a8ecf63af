package coffer.node.storage.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KernelsTest {

  @ParameterizedTest
  @ValueSource(strings = {"libnothing.so.2", "libm.so.6"})
  void missingOrOtherLibraryLeavesPlainJava(String library) {
    var loaded = IsalKernel.load(library);
    assertEquals(Optional.empty(), loaded);
    assertSame(Kernels.PLAIN, Kernels.choose(loaded));
  }

  @Test
  void libraryThatComputesRightIsUsed() {
    Kernel right = HornerKernel::multiply;
    assertSame(right, Kernels.choose(Optional.of(right)));
  }

  @Test
  void libraryThatComputesWrongIsNotUsed() {
    Kernel wrong =
        (factors, in, out, length) -> {
          Kernels.PLAIN.multiply(factors, in, out, length);
          out[out.length - 1][length - 1] ^= 1;
        };
    assertSame(Kernels.PLAIN, Kernels.choose(Optional.of(wrong)));
  }
}
