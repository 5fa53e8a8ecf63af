package coffer.node.cluster.trace;

import coffer.metrics.CallTimes;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The recent latency of all drives, and of the calls between all nodes.
 *
 * @param seconds the time that it covers at most
 */
public record LatencyReport(long seconds, List<Node> nodes) {
  /** Differences below this do not matter. */
  private static final double SLOW_MS_MIN = 20;

  private static final int SLOW_FACTOR = 4;

  /**
   * What one node has measured.
   *
   * @param error why nothing is known, as a clause; else absent
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Node(String node, List<Calls> drives, List<Calls> peers, @Nullable String error) {
    /** The times are by name and kind of work. Those without a recent call are left out. */
    public static Node of(
        String id, Map<List<String>, CallTimes> drives, Map<List<String>, CallTimes> peers) {
      return new Node(id, recent(drives), recent(peers), null);
    }
  }

  /**
   * The calls of one kind to a drive or a peer.
   *
   * @param name of the drive, or the id of the peer
   * @param slow whether they took four times as long as those to the median other drive or peer
   */
  public record Calls(
      String name, String work, long calls, double meanMs, double longestMs, boolean slow) {}

  /** Compares the nodes' measurements. */
  static LatencyReport of(List<Node> nodes) {
    // Every node calls a slow peer, so a peer is compared only with other peers.
    BiFunction<Node, Calls, String> drive = (node, calls) -> node.node() + calls.name();
    BiFunction<Node, Calls, String> peer = (_, calls) -> calls.name();
    var drives = samples(nodes, Node::drives, drive);
    var peers = samples(nodes, Node::peers, peer);
    return new LatencyReport(
        CallTimes.RECENT.toSeconds(),
        nodes.stream()
            .map(
                node ->
                    new Node(
                        node.node(),
                        node.drives().stream()
                            .map(calls -> judged(calls, drive.apply(node, calls), drives))
                            .toList(),
                        node.peers().stream()
                            .map(calls -> judged(calls, peer.apply(node, calls), peers))
                            .toList(),
                        node.error()))
            .toList());
  }

  private record Sample(String target, Calls calls) {}

  /** The fastest first. */
  private static List<Sample> samples(
      List<Node> nodes, Function<Node, List<Calls>> kind, BiFunction<Node, Calls, String> target) {
    return nodes.stream()
        .flatMap(
            node ->
                kind.apply(node).stream()
                    .map(calls -> new Sample(target.apply(node, calls), calls)))
        .sorted(Comparator.comparingDouble(sample -> sample.calls().meanMs()))
        .toList();
  }

  private static Calls judged(Calls calls, String target, List<Sample> all) {
    if (calls.meanMs() < SLOW_MS_MIN) {
      return calls;
    }
    var others =
        all.stream()
            .filter(one -> one.calls().work().equals(calls.work()) && !one.target().equals(target))
            .toList();
    boolean slow =
        !others.isEmpty()
            && calls.meanMs() >= SLOW_FACTOR * others.get((others.size() - 1) / 2).calls().meanMs();
    return new Calls(
        calls.name(), calls.work(), calls.calls(), calls.meanMs(), calls.longestMs(), slow);
  }

  private static List<Calls> recent(Map<List<String>, CallTimes> times) {
    return times.entrySet().stream()
        .map(one -> calls(one.getKey(), one.getValue().recent()))
        .filter(calls -> calls.calls() > 0)
        .sorted(Comparator.comparing(Calls::name).thenComparing(Calls::work))
        .toList();
  }

  private static Calls calls(List<String> labels, CallTimes.Recent recent) {
    return new Calls(
        labels.getFirst(),
        labels.getLast(),
        recent.calls(),
        millis(recent.nanos() / Math.max(1, recent.calls())),
        millis(recent.longestNanos()),
        false);
  }

  /** In whole microseconds. */
  static double millis(long nanos) {
    return Math.round(nanos / 1e3) / 1e3;
  }
}
