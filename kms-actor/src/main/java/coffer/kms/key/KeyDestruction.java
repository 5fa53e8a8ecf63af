package coffer.kms.key;

import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.Stored;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The check of the {@linkplain KeyHolds holds} before a key or its material is destroyed.
 *
 * <p>A search proves nothing while objects can still be written under the key. So an enabled key is
 * disabled after a first search, and searched for again. It is destroyed only if its row has not
 * changed since then, and is enabled again otherwise. A crash in between leaves it disabled.
 */
public record KeyDestruction(KmsEnvironment kms) {
  private static final int ATTEMPTS_MAX = 3;

  /** The key's row is not the one that was searched for. */
  private static final class Changed extends RuntimeException {}

  /**
   * Fails with KMSInvalidStateException if the key is held, and with DependencyTimeoutException if
   * that is not known.
   */
  public CompletionStage<Void> requireNoHold(KeyRecord key) {
    if (!canBeHeld(key)) {
      return CompletableFuture.completedStage(null);
    }
    return kms.holds()
        .find(Set.of(key.arn()))
        .handle(
            (hold, failure) -> {
              if (failure != null) {
                throw new KmsException(
                    Code.DependencyTimeoutException,
                    "It is not known whether locked objects need the key: " + Reason.of(failure));
              }
              if (hold.isPresent()) {
                throw new KmsException(Code.KMSInvalidStateException, hold.get().reason());
              }
              return null;
            });
  }

  private boolean canBeHeld(KeyRecord key) {
    return !kms.holds().equals(KeyHolds.NONE) && key.spec() == KeySpec.SYMMETRIC_DEFAULT;
  }

  /**
   * Makes a change that may destroy a key or its material. Fails as {@link #requireNoHold}.
   *
   * @param find reads the key and authorizes the change; called more than once
   * @param destroys whether the change takes from a key what its ciphertext needs
   */
  public <R> CompletionStage<R> run(
      Supplier<Stored<KeyRecord>> find,
      Predicate<KeyRecord> destroys,
      Function<Stored<KeyRecord>, KeyRingTransaction.Change<R>> change) {
    return repeated(() -> attempt(find, destroys, change), ATTEMPTS_MAX);
  }

  private static <R> CompletionStage<R> repeated(Supplier<CompletionStage<R>> attempt, int times) {
    return attempt
        .get()
        .exceptionallyCompose(
            failure -> {
              if (!(StageFailure.cause(failure) instanceof Changed)) {
                return CompletableFuture.failedStage(failure);
              }
              if (times == 1) {
                throw new KmsException(
                    Code.DependencyTimeoutException,
                    "The key was changed meanwhile. Please try again.");
              }
              return repeated(attempt, times - 1);
            });
  }

  private <R> CompletionStage<R> attempt(
      Supplier<Stored<KeyRecord>> find,
      Predicate<KeyRecord> destroys,
      Function<Stored<KeyRecord>, KeyRingTransaction.Change<R>> change) {
    Predicate<KeyRecord> needsSearch = key -> canBeHeld(key) && destroys.test(key);
    Function<Optional<Long>, CompletionStage<R>> commit =
        searched ->
            kms.transaction()
                .run(
                    () -> {
                      var key = find.get();
                      if (needsSearch.test(key.value())
                          && !searched.equals(Optional.of(key.version()))) {
                        throw new Changed();
                      }
                      return change.apply(key);
                    });
    return kms.transaction()
        .run(() -> KeyRingTransaction.Change.none(find.get()))
        .thenCompose(
            key -> {
              if (!needsSearch.test(key.value())) {
                return commit.apply(Optional.empty());
              }
              return requireNoHold(key.value())
                  .thenCompose(
                      _ ->
                          key.value().state() == KeyState.ENABLED
                              ? whileDisabled(key, commit)
                              : commit.apply(Optional.of(key.version())));
            });
  }

  private <R> CompletionStage<R> whileDisabled(
      Stored<KeyRecord> enabled, Function<Optional<Long>, CompletionStage<R>> commit) {
    var key = enabled.value();
    var disabled =
        new Stored<>(enabled.rowId(), enabled.version() + 1, key.withState(KeyState.DISABLED));
    return replace(enabled, disabled.value())
        .thenCompose(
            written -> {
              if (!written) {
                throw new Changed();
              }
              return requireNoHold(key)
                  .thenCompose(_ -> commit.apply(Optional.of(disabled.version())))
                  .exceptionallyCompose(
                      failure ->
                          enable(disabled)
                              .thenCompose(
                                  _ -> CompletableFuture.failedStage(StageFailure.cause(failure))));
            });
  }

  /** A key that somebody else has changed meanwhile stays as it is. */
  private CompletionStage<Boolean> enable(Stored<KeyRecord> disabled) {
    return replace(disabled, disabled.value().withState(KeyState.ENABLED));
  }

  private CompletionStage<Boolean> replace(Stored<KeyRecord> key, KeyRecord changed) {
    return kms.table().write(List.of(kms.table().change(key, changed)));
  }
}
