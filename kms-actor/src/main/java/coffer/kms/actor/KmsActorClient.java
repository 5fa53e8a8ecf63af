package coffer.kms.actor;

import coffer.kms.actor.OpenedKeys.Slot;
import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.DataKey;
import coffer.kms.envelope.DataKeys;
import coffer.kms.envelope.DataKeys.IssuedDataKey;
import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.KeyWrap;
import coffer.kms.envelope.SealedKey;
import coffer.kms.envelope.TamperedException;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.service.KmsLink;
import coffer.kms.service.SealedKeys;
import coffer.policy.Principal;
import coffer.stage.RequestScope;
import coffer.stage.StageFailure;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.StatusReply;

/**
 * The client of the node's {@link KmsActor}. It decrypts data keys on the caller's thread if the
 * actor has the wrapping key in its cache, because for small reads the message round trip would
 * cost more than the decryption. All other requests go to the actor, with a timeout of five
 * seconds.
 */
public final class KmsActorClient implements DataKeys {
  /** The time after which a caller gives up. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorRef<KmsActor.Command> actor;
  private final ActorSystem<?> system;
  private final SealedKeys keys;
  private final OpenedKeys opened;
  private final Clock clock;
  private final KmsLink link;

  /**
   * @param opened the actor's cache
   */
  public KmsActorClient(
      ActorRef<KmsActor.Command> actor,
      ActorSystem<?> system,
      SealedKeys keys,
      OpenedKeys opened,
      Clock clock,
      KmsLink link) {
    this.link = link;
    this.actor = actor;
    this.system = system;
    this.keys = keys;
    this.opened = opened;
    this.clock = clock;
  }

  @Override
  public CompletionStage<SealedKey> seal(
      SealedKey.Purpose purpose, String keyArn, Map<String, String> context, Principal caller) {
    return ask(replyTo -> new KmsActor.Seal(purpose, keyArn, context, caller, replyTo));
  }

  @Override
  public CompletionStage<IssuedDataKey> issue(
      SealedKey under, KeyBinding binding, Principal caller) {
    return ask(replyTo -> new KmsActor.Issue(under, binding, caller, replyTo));
  }

  @Override
  public CompletionStage<byte[]> wrap(
      SealedKey under, DataKey key, KeyBinding binding, Principal caller) {
    return ask(replyTo -> new KmsActor.Wrap(under, key, binding, caller, replyTo));
  }

  @Override
  public CompletionStage<DataKey> open(
      SealedKey under, byte[] wrapped, KeyBinding binding, Principal caller) {
    var here = openedHere(under, List.of(wrapped), List.of(binding), caller);
    return here.isPresent()
        ? CompletableFuture.completedFuture(here.get().getFirst())
        : ask(replyTo -> new KmsActor.Open(under, wrapped, binding, caller, replyTo));
  }

  @Override
  public CompletionStage<List<DataKey>> openAll(
      SealedKey under, List<byte[]> wrapped, List<KeyBinding> bindings, Principal caller) {
    var here = openedHere(under, wrapped, bindings, caller);
    return here.isPresent()
        ? CompletableFuture.completedFuture(here.get())
        : DataKeys.super.openAll(under, wrapped, bindings, caller);
  }

  @Override
  public List<ChecksumKey> checksumKeys(
      SealedKey under, List<ChecksumKey.Source> sources, Principal caller) {
    // A cached key may be zeroed while in use, which only the tag of a data key reveals.
    if (sources.stream().allMatch(ChecksumKey.Source::isStream)) {
      var cached = opened.peek(Slot.of(under, caller));
      try {
        if (cached.isPresent()) {
          return ChecksumKey.derive(cached.get(), sources);
        }
      } catch (TamperedException evicted) {
        return keys.checksumKeys(under, sources);
      }
    }
    return keys.checksumKeys(under, sources);
  }

  @Override
  public boolean isCurrent(SealedKey sealed) {
    return keys.states().isCurrent(sealed);
  }

  /**
   * Decrypts with a cached key; empty if the key is not cached or any check fails, in which case
   * the actor reports the cause.
   */
  private Optional<List<DataKey>> openedHere(
      SealedKey under, List<byte[]> wrapped, List<KeyBinding> bindings, Principal caller) {
    var key = opened.getForDecryption(Slot.of(under, caller), clock.instant());
    if (key.isEmpty() || !keys.mayRead(under, caller)) {
      return Optional.empty();
    }
    try {
      return Optional.of(KeyWrap.unwrapAll(key.get(), wrapped, bindings));
    } catch (TamperedException refused) {
      return Optional.empty();
    }
  }

  private <T> CompletionStage<T> ask(Function<ActorRef<StatusReply<T>>, KmsActor.Command> command) {
    var scope = RequestScope.current();
    var answered =
        RequestScope.keep(
            AskPattern.<KmsActor.Command, T>askWithStatus(
                    actor,
                    replyTo -> new KmsActor.ForRequest(scope, command.apply(replyTo)),
                    TIMEOUT,
                    system.scheduler())
                // Otherwise the stages that callers chain would run on the actor's thread.
                .thenApplyAsync(answer -> answer, system.executionContext())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(refusal(failure))));
    return link.deliver(answered);
  }

  private static Throwable refusal(Throwable failure) {
    var cause = StageFailure.cause(failure);
    return cause instanceof TimeoutException ? timedOut() : cause;
  }

  /** The failure of a caller that has waited for {@link #TIMEOUT}. */
  public static KmsException timedOut() {
    return new KmsException(
        Code.DependencyTimeoutException, "The key service did not answer in time.");
  }
}
