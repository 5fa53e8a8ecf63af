package coffer.node.start;

import coffer.node.bucket.ShardedBuckets;
import coffer.node.runtime.clock.NodeClock;
import coffer.store.ClockLead;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the lab's agent reaches of a node, to move its time and to reset it. Only code in the node's
 * JVM can ask for that, by {@link #grant} and before the start: no option, variable, setting or
 * route does. The lab is not compiled against the node, so all types here are the JDK's.
 */
public final class LabAccess {
  /** The workers that act when a date has passed. */
  private static final List<String> DUE_BY_DATE =
      List.of(
          "key rotation and deletion",
          "lifecycle",
          "expiry of jobs",
          "bounds of outboxes",
          "inventory",
          "log delivery");

  private static final Duration RUN_MAX = Duration.ofSeconds(30);

  private static volatile @Nullable Agent agent;

  private record Agent(
      ClockLead lead,
      UnaryOperator<Instant> ofIndex,
      Consumer<Map<String, UnaryOperator<String>>> started) {}

  private LabAccess() {}

  /**
   * Gives an agent access to the nodes that this process starts from now on.
   *
   * @param lead as {@link ClockLead#at}
   * @param ofIndex turns the trusted time into the one by which the index ends retention
   * @param started gets the steps of a node by their names, each time that it starts. They block,
   *     and take and return a line of text
   */
  public static void grant(
      Function<Instant, Duration> lead,
      UnaryOperator<Instant> ofIndex,
      Consumer<Map<String, UnaryOperator<String>>> started) {
    agent = new Agent(lead::apply, ofIndex, started);
  }

  static ClockLead lead() {
    var present = agent;
    return present == null ? ClockLead.NONE : present.lead;
  }

  /** The trusted time of the index. */
  static Supplier<Optional<Instant>> ofIndex(NodeClock time) {
    var present = agent;
    return present == null ? time::agreed : () -> time.agreed().map(present.ofIndex);
  }

  /** Hands the steps of a node to the agent, if there is one. */
  static void offer(
      NodeComponents base,
      ShardedBuckets buckets,
      NodeDeclarations declarations,
      Supplier<StoreContents> contents) {
    var present = agent;
    if (present == null) {
      return;
    }
    present.started.accept(
        Map.of(
            "run-due",
            silent(_ -> DUE_BY_DATE.forEach(name -> base.workers().runNow(name, RUN_MAX))),
            "delete",
            _ -> String.join(" ", contents.get().delete()),
            "forget",
            silent(
                names ->
                    Stream.of(names.split(" "))
                        .filter(name -> !name.isEmpty())
                        .forEach(buckets::forget)),
            "declare",
            silent(_ -> declarations.apply()),
            "catch-up",
            silent(_ -> base.index().regionCaughtUp().toCompletableFuture().join())));
  }

  private static UnaryOperator<String> silent(Consumer<String> step) {
    return line -> {
      step.accept(line);
      return "";
    };
  }
}
