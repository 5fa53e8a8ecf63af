package coffer.kms.actor;

import coffer.kms.actor.OpenedKeys.Slot;
import coffer.kms.envelope.DataKey;
import coffer.kms.envelope.DataKeys.IssuedDataKey;
import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.KeyWrap;
import coffer.kms.envelope.SealedKey;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.service.SealedKeys;
import coffer.policy.Principal;
import coffer.stage.RequestScope;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * The actor that caches unwrapped keys; one per node, used by that node only. Every use of a cached
 * key, by the actor or by {@link KmsActorClient}, first checks the state of its KMS key and the
 * caller's permission, so that disabling a key or changing a policy stops reads and writes as soon
 * as this node has applied the change to its key ring.
 */
public final class KmsActor {
  /** How long an unwrapped key is cached. */
  public static final Duration LIFETIME = Duration.ofMinutes(5);

  /** Maximum number of cached keys. */
  public static final int HELD_MAX = 10_000;

  private static final int WAITING_MAX = 10_000;
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);

  /** The messages of the actor. Error replies are {@link KmsException}s. */
  public sealed interface Command {}

  /** Creates a wrapping key, which is encrypted by a KMS key and encrypts data keys. */
  public record Seal(
      SealedKey.Purpose purpose,
      String keyArn,
      Map<String, String> context,
      Principal caller,
      ActorRef<StatusReply<SealedKey>> replyTo)
      implements Command {}

  /** A command with the client's request that it belongs to, which audit records name. */
  record ForRequest(@Nullable RequestScope scope, Command command) implements Command {}

  /** Commands that need a wrapping key in plaintext. */
  private sealed interface Use extends Command {
    SealedKey under();

    Principal caller();
  }

  /** Creates a data key. */
  public record Issue(
      SealedKey under,
      KeyBinding binding,
      Principal caller,
      ActorRef<StatusReply<IssuedDataKey>> replyTo)
      implements Use {}

  /** Encrypts an existing data key. */
  public record Wrap(
      SealedKey under,
      DataKey key,
      KeyBinding binding,
      Principal caller,
      ActorRef<StatusReply<byte[]>> replyTo)
      implements Use {}

  /** Decrypts a data key. */
  public record Open(
      SealedKey under,
      byte[] wrapped,
      KeyBinding binding,
      Principal caller,
      ActorRef<StatusReply<DataKey>> replyTo)
      implements Use {}

  private record Created(
      Seal seal, SealedKeys.@Nullable NewSealedKey key, @Nullable Throwable failure)
      implements Command {}

  private record Fetched(Slot slot, byte @Nullable [] key, @Nullable Throwable failure)
      implements Command {}

  private enum Sweep implements Command {
    NOW
  }

  private final ActorContext<Command> context;
  private final SealedKeys keys;
  private final SecureRandom random;
  private final Clock clock;
  private final OpenedKeys opened;
  private final Map<Slot, List<Use>> waiting = new HashMap<>();
  private int waitingCount;

  private KmsActor(
      ActorContext<Command> context,
      SealedKeys keys,
      OpenedKeys opened,
      SecureRandom random,
      Clock clock) {
    this.context = context;
    this.keys = keys;
    this.opened = opened;
    this.random = random;
    this.clock = clock;
  }

  /**
   * @param opened the cache, which only this actor modifies
   */
  public static Behavior<Command> create(
      SealedKeys keys, OpenedKeys opened, SecureRandom random, Clock clock) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(Sweep.NOW, SWEEP_INTERVAL);
                  return new KmsActor(context, keys, opened, random, clock).active();
                }));
  }

  private Behavior<Command> active() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(this::received)
        .onSignal(
            PostStop.class,
            stopped -> {
              opened.clear();
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Command> received(Command command) {
    switch (command) {
      case ForRequest(var scope, var inner) -> RequestScope.call(scope, () -> received(inner));
      case Seal seal -> seal(seal);
      case Created created -> created(created);
      case Use use -> use(use);
      case Fetched fetched -> fetched(fetched);
      case Sweep.NOW -> opened.removeExpired(clock.instant());
    }
    return Behaviors.same();
  }

  private void seal(Seal seal) {
    context.pipeToSelf(
        outside(() -> keys.create(seal.purpose(), seal.keyArn(), seal.context(), seal.caller())),
        (key, failure) -> new Created(seal, key, failure));
  }

  /**
   * Without bucket keys each object needs a call to KMS, too many for one actor on a large node.
   */
  private <T> CompletionStage<T> outside(Supplier<CompletionStage<T>> call) {
    var scope = RequestScope.current();
    return CompletableFuture.completedFuture(call)
        .thenComposeAsync(_ -> RequestScope.call(scope, call), context.getExecutionContext());
  }

  private void created(Created created) {
    var seal = created.seal();
    var result = created.key();
    if (result == null) {
      seal.replyTo().tell(StatusReply.error(toKmsException(created.failure())));
      return;
    }
    // The creator of a key may write with it at once; its first read is an audited Decrypt.
    boolean mayDecrypt = seal.purpose() == SealedKey.Purpose.STORE;
    opened.put(
        Slot.of(result.sealed(), seal.caller()), result.plaintext(), mayDecrypt, clock.instant());
    seal.replyTo().tell(StatusReply.success(result.sealed()));
  }

  private void use(Use use) {
    try {
      authorize(use);
      var slot = Slot.of(use.under(), use.caller());
      var key = opened.get(slot, use instanceof Open, clock.instant());
      if (key.isPresent()) {
        answer(use, key.get());
      } else if (use instanceof Open || keys.mayRead(use.under(), use.caller())) {
        fetch(slot, use);
      } else {
        var forWriting = keys.openForWriting(use.under(), use.caller());
        opened.put(slot, forWriting, false, clock.instant());
        answer(use, forWriting);
      }
    } catch (RuntimeException e) {
      refuse(use, toKmsException(e));
    }
  }

  private void authorize(Use use) {
    switch (use) {
      case Open _ -> keys.requireReadable(use.under(), use.caller());
      case Issue _, Wrap _ -> keys.requireWritable(use.under(), use.caller());
    }
  }

  /** Sends a single request to KMS for all uses that wait for the same key. */
  private void fetch(Slot slot, Use use) {
    if (waitingCount >= WAITING_MAX) {
      throw new KmsException(Code.DependencyTimeoutException, "The key service is busy.");
    }
    waitingCount++;
    var others = waiting.get(slot);
    if (others != null) {
      others.add(use);
      return;
    }
    waiting.put(slot, new ArrayList<>(List.of(use)));
    context.pipeToSelf(
        outside(() -> keys.open(use.under(), use.caller())),
        (key, failure) -> new Fetched(slot, key, failure));
  }

  private void fetched(Fetched fetched) {
    var uses = waiting.remove(fetched.slot());
    if (uses == null) {
      return;
    }
    waitingCount -= uses.size();
    var key = fetched.key();
    if (key == null) {
      var error = toKmsException(fetched.failure());
      uses.forEach(use -> refuse(use, error));
      return;
    }
    opened.put(fetched.slot(), key, true, clock.instant());
    for (var use : uses) {
      try {
        authorize(use);
        answer(use, key);
      } catch (RuntimeException e) {
        refuse(use, toKmsException(e));
      }
    }
  }

  private void answer(Use use, byte[] key) {
    switch (use) {
      case Issue issue -> {
        var fresh = new byte[DataKey.BYTES];
        random.nextBytes(fresh);
        var wrapped = KeyWrap.wrap(key, fresh, issue.binding().bytes(), random);
        issue
            .replyTo()
            .tell(StatusReply.success(new IssuedDataKey(DataKey.copyOf(fresh), wrapped)));
        Arrays.fill(fresh, (byte) 0);
      }
      case Wrap wrap ->
          wrap.replyTo()
              .tell(
                  StatusReply.success(
                      KeyWrap.wrap(key, wrap.key().bytes(), wrap.binding().bytes(), random)));
      case Open open ->
          open.replyTo().tell(StatusReply.success(opened(key, open.wrapped(), open.binding())));
    }
  }

  static DataKey opened(byte[] key, byte[] wrapped, KeyBinding binding) {
    return KeyWrap.unwrapAll(key, List.of(wrapped), List.of(binding)).getFirst();
  }

  private static void refuse(Use use, KmsException error) {
    switch (use) {
      case Issue issue -> issue.replyTo().tell(StatusReply.error(error));
      case Wrap wrap -> wrap.replyTo().tell(StatusReply.error(error));
      case Open open -> open.replyTo().tell(StatusReply.error(error));
    }
  }

  private KmsException toKmsException(@Nullable Throwable failure) {
    return KmsActorFailures.of(failure, context.getLog());
  }
}
