package coffer.node.bucket;

import coffer.node.bucket.BucketActor.Command;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.bucket.ShardedBuckets.BucketActors;
import coffer.node.index.ObjectIndex;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.japi.function.Function;

/**
 * The buckets' actors of a standalone node, which needs no sharding: a parent starts them on demand
 * and stops idle ones.
 */
public final class StandaloneBuckets implements BucketActors {
  private sealed interface Errand {}

  private record Deliver(String bucket, Command message) implements Errand {}

  private record Ended(String bucket, ActorRef<Command> actor) implements Errand {}

  private record StopIdle() implements Errand {}

  private record Child(ActorRef<Command> actor, long askedAt) {}

  private final ActorSystem<?> system;
  private final ActorRef<Errand> parent;

  private StandaloneBuckets(ActorSystem<?> system, ActorRef<Errand> parent) {
    this.system = system;
    this.parent = parent;
  }

  /** Starts the parent actor. */
  public static StandaloneBuckets start(ActorSystem<?> system, ObjectIndex index, Clock clock) {
    return start(system, "buckets", index, clock, BucketActor.IDLE_MAX, BucketActor.ACTIVE_MAX);
  }

  /**
   * @param name of the parent, unique in the actor system
   * @param idle time after which an idle actor is stopped
   * @param activeMax beyond so many actors, the least recently asked one is stopped
   */
  static StandaloneBuckets start(
      ActorSystem<?> system,
      String name,
      ObjectIndex index,
      Clock clock,
      Duration idle,
      int activeMax) {
    Behavior<Errand> behavior =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers -> {
                      timers.startTimerWithFixedDelay(new StopIdle(), idle.dividedBy(2));
                      return new Parent(context, index, clock, idle, activeMax).behavior();
                    }));
    return new StandaloneBuckets(system, system.systemActorOf(behavior, name, Props.empty()));
  }

  @Override
  public CompletionStage<Reply> ask(
      String bucket, Function<ActorRef<Reply>, Command> message, Duration timeout) {
    return AskPattern.<Errand, Reply>ask(
            parent,
            replyTo -> new Deliver(bucket, message.apply(replyTo)),
            timeout,
            system.scheduler())
        // Without this, callers' continuations would run in the JVM's common pool, as for all of
        // Scala's stages.
        .thenApplyAsync(reply -> reply, system.executionContext());
  }

  @Override
  public void tell(String bucket, Command message) {
    parent.tell(new Deliver(bucket, message));
  }

  @Override
  public CompletionStage<Boolean> exclusive() {
    return CompletableFuture.completedStage(true);
  }

  private static final class Parent {
    private final ActorContext<Errand> context;
    private final ObjectIndex index;
    private final Clock clock;
    private final Duration idle;
    private final int activeMax;
    private final SessionHost host;

    /** Least recently asked first. */
    private final Map<String, Child> children = new LinkedHashMap<>();

    private Parent(
        ActorContext<Errand> context,
        ObjectIndex index,
        Clock clock,
        Duration idle,
        int activeMax) {
      this.activeMax = activeMax;
      this.context = context;
      this.index = index;
      this.clock = clock;
      this.idle = idle;
      var self = context.getSelf();
      this.host =
          new SessionHost(idle, (bucket, message) -> self.tell(new Deliver(bucket, message)));
    }

    private Behavior<Errand> behavior() {
      return Behaviors.receiveMessage(
          errand -> {
            switch (errand) {
              case Deliver(var bucket, var message) -> actor(bucket).tell(message);
              case Ended(var bucket, var actor) ->
                  children.computeIfPresent(
                      bucket, (name, child) -> child.actor.equals(actor) ? null : child);
              case StopIdle() -> stopIdle();
            }
            return Behaviors.same();
          });
    }

    private ActorRef<Command> actor(String bucket) {
      var present = children.remove(bucket);
      var actor = present == null ? made(bucket) : present.actor;
      children.put(bucket, new Child(actor, System.nanoTime()));
      if (children.size() > activeMax) {
        var eldest = children.values().iterator();
        context.stop(eldest.next().actor);
        eldest.remove();
      }
      return actor;
    }

    private ActorRef<Command> made(String bucket) {
      var actor =
          context.spawnAnonymous(
              BucketActor.create(bucket, index, clock, System::nanoTime, false, host));
      context.watchWith(actor, new Ended(bucket, actor));
      return actor;
    }

    private void stopIdle() {
      var eldest = children.values().iterator();
      while (eldest.hasNext()) {
        var child = eldest.next();
        if (System.nanoTime() - child.askedAt < idle.toNanos()) {
          return;
        }
        eldest.remove();
        context.stop(child.actor);
      }
    }
  }
}
