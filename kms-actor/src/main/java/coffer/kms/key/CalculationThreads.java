package coffer.kms.key;

import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.KeySpec;
import coffer.stage.RequestScope;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The threads for long calculations, which must not hold up the threads of requests. They end when
 * they are idle.
 */
public final class CalculationThreads {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  /** The last one waits for some seconds if all are signatures of 4,096-bit RSA keys. */
  private static final int WAITING_MAX = 1_000;

  private static final int KEYS_WAITING_MAX = 16;
  private static final int IDLE_SECONDS_MAX = 10;

  private static final ThreadPoolExecutor POOL = pool("calculations-", PROCESSORS, WAITING_MAX);

  /** At most half of the processors, so that other requests are answered meanwhile. */
  private static final ThreadPoolExecutor KEY_POOL =
      pool("key-generation-", Math.max(1, PROCESSORS / 2), KEYS_WAITING_MAX);

  private CalculationThreads() {}

  private static ThreadPoolExecutor pool(String name, int threads, int waitingMax) {
    var pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_SECONDS_MAX,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(waitingMax),
            Thread.ofPlatform().name(name, 1).daemon().factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /**
   * Runs a calculation of about a millisecond, such as an RSA signature; fails with
   * ThrottlingException if too many wait.
   */
  public static <T> CompletionStage<T> run(Supplier<T> calculation) {
    return run(POOL, calculation, "Too many requests wait for asymmetric keys.");
  }

  /** Runs a calculation at once if it is quick, and otherwise like {@link #run(Supplier)}. */
  public static <T> CompletionStage<T> run(boolean quick, Supplier<T> calculation) {
    return quick ? CompletableFuture.completedFuture(calculation.get()) : run(calculation);
  }

  /**
   * Runs the generation of a key, or the check of an imported one, which for RSA takes from a tenth
   * of a second to several seconds; fails with ThrottlingException if too many RSA keys wait.
   */
  public static <T> CompletionStage<T> newKey(KeySpec spec, Supplier<T> calculation) {
    return spec.family() == KeySpec.Family.RSA
        ? run(KEY_POOL, calculation, "Too many requests wait for new RSA keys.")
        : run(!spec.isAsymmetric(), calculation);
  }

  private static <T> CompletionStage<T> run(
      ThreadPoolExecutor pool, Supplier<T> calculation, String refusal) {
    try {
      return RequestScope.keep(CompletableFuture.supplyAsync(calculation, pool));
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(
          new KmsException(
              Code.ThrottlingException, refusal + " Reduce the frequency of your calls."));
    }
  }
}
