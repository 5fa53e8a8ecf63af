package coffer.kms.key;

import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.OptimisticWrites;
import coffer.kms.ring.RingQuota;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An optimistic transaction on the key ring: reads rows, decides and writes, and starts again after
 * a conflict with another write, up to 8 times.
 */
public final class KeyRingTransaction {
  private static final int ATTEMPTS_MAX = 8;

  private final OptimisticWrites writes;
  private final OptimisticWrites limitedWrites;

  KeyRingTransaction(KeyRing ring) {
    var quota = new RingQuota(ring, why -> new KmsException(Code.LimitExceededException, why));
    writes = through(ring::write);
    limitedWrites = through(quota::write);
  }

  private static OptimisticWrites through(Function<List<Write>, CompletionStage<Boolean>> ring) {
    return new OptimisticWrites(
        ring,
        ATTEMPTS_MAX,
        System::nanoTime,
        _ ->
            new KmsException(
                Code.DependencyTimeoutException,
                "The request conflicted with others. Please try again."));
  }

  /**
   * @param writes the rows to write; empty if nothing has to change
   * @param answer the result, returned once the writes are durable
   */
  public record Change<R>(List<Write> writes, R answer) {
    public static <R> Change<R> of(Write write, R answer) {
      return new Change<>(List.of(write), answer);
    }

    /** Rests on this node's rows alone, which may be stale. */
    public static <R> Change<R> none(R answer) {
      return new Change<>(List.of(), answer);
    }
  }

  /**
   * As {@link #run}, for a change that stores something of the client's choice. Fails with
   * LimitExceededException if the account would outgrow its {@link RingQuota}.
   */
  public <R> CompletionStage<R> runWithinQuota(Supplier<Change<R>> decide) {
    return limitedWrites.run(decide, Change::writes).thenApply(Change::answer);
  }

  /**
   * Makes a change that works also in a full account: a deletion, a change of state, or Coffer's
   * own work.
   *
   * @param decide reads the rows and returns the change; called again after a conflict
   */
  public <R> CompletionStage<R> run(Supplier<Change<R>> decide) {
    return writes.run(decide, Change::writes).thenApply(Change::answer);
  }
}
