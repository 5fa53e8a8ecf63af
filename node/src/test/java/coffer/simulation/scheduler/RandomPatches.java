package coffer.simulation.scheduler;

import coffer.simulation.jvm.Replace;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Derives all of the JDK's random numbers from the seed, including the keys of simulated nodes. */
public final class RandomPatches {
  private static final SplittableRandom FOR_INITIALIZERS = new SplittableRandom(0);

  private RandomPatches() {}

  /** A class is initialized only in the first run of a JVM, so that must not affect the run. */
  public static boolean isInClassInitializer() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
  }

  private static RandomGenerator source() {
    return isInClassInitializer() ? FOR_INITIALIZERS : Scheduler.current().random();
  }

  @Replace("java.security.SecureRandom#nextBytes")
  static void nextBytes(SecureRandom random, byte[] bytes) {
    source().nextBytes(bytes);
  }

  @Replace({"java.util.concurrent.ThreadLocalRandom#nextSeed", "java.util.Random#seedUniquifier"})
  static long nextSeed() {
    return source().nextLong();
  }

  @Replace("java.util.Collections#shuffle(Ljava/util/List;)")
  static void shuffle(List<?> list) {
    Collections.shuffle(list, source());
  }
}
