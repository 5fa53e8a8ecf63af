package coffer.node.storage.erasure;

import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The choice of a kernel: ISA-L where it is installed and computes right, otherwise plain Java. */
final class Kernels {
  private static final Logger LOG = LoggerFactory.getLogger(Kernels.class);

  static final Kernel PLAIN = HornerKernel::multiply;

  /** Chosen at the first stripe, so that a node without codes never loads the library. */
  static final Kernel FASTEST =
      choose(
          Boolean.parseBoolean(System.getProperty("coffer.isal", "true"))
              ? IsalKernel.load(IsalKernel.LIBRARY).or(Kernels::packaged)
              : Optional.empty());

  private static final int TRIAL_CELLS = 4;
  private static final int TRIAL_BYTES = 1001;

  private Kernels() {}

  /** The system's own library goes first, since it may know later processors. */
  private static Optional<Kernel> packaged() {
    return Optional.ofNullable(System.getProperty("coffer.isal.library")).flatMap(IsalKernel::load);
  }

  static Kernel choose(Optional<Kernel> isal) {
    if (isal.isEmpty()) {
      LOG.info("erasure codes are computed in Java; ISA-L ({}) is faster", IsalKernel.LIBRARY);
      return PLAIN;
    }
    if (!Arrays.deepEquals(trial(isal.get()), trial(PLAIN))) {
      LOG.warn("{} gives wrong results; erasure codes are computed in Java", IsalKernel.LIBRARY);
      return PLAIN;
    }
    LOG.info("erasure codes are computed by ISA-L");
    return isal.get();
  }

  private static byte[][] trial(Kernel kernel) {
    var random = new SplittableRandom(1);
    var factors = new int[TRIAL_CELLS][];
    Arrays.setAll(factors, _ -> random.ints(TRIAL_CELLS, 0, 1 << Byte.SIZE).toArray());
    var in = new byte[TRIAL_CELLS][TRIAL_BYTES];
    Arrays.stream(in).forEach(random::nextBytes);
    var out = new byte[TRIAL_CELLS][TRIAL_BYTES];
    kernel.multiply(factors, in, out, TRIAL_BYTES);
    return out;
  }
}
