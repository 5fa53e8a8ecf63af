package coffer.node.planner;

import coffer.node.peer.placement.Code;
import coffer.node.planner.Topology.Node;
import coffer.node.planner.Topology.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which nodes are out, so that their data is rebuilt on the others.
 *
 * @param outAfter how long a node may be away
 */
public record OutPolicy(Duration outAfter) {
  /** A node that fails again right after its start should not get its slots back. */
  private static final Duration IN_AFTER_MAX = Duration.ofMinutes(1);

  /** For so long, the data of a node that is out may still be on its way to the others. */
  private static final Duration REBUILDING = Duration.ofDays(1);

  /** So many nodes can always fail by chance; beyond that, a fifth of all. */
  private static final int AWAY_BY_CHANCE = 2;

  /** Whether a node answers, and for how long that has been so. */
  public record Presence(boolean up, Duration since) {}

  /** Only {@link #OUT} is out. */
  public enum Verdict {
    IN("it serves"),
    OUT("it has stayed away, so its data is rebuilt on the other nodes"),
    WAITING("it has not been away for long"),
    MAINTENANCE("maintenance is on"),
    ZONE_AWAY("its whole zone is away"),
    TOO_MANY_AWAY("more than a fifth of the nodes are away"),
    NO_PLACE("too few other nodes are left to take its data"),
    NO_ROOM("its data would fill the other nodes");

    private final String reason;

    Verdict(String reason) {
      this.reason = reason;
    }

    /** A clause for messages. */
    public String reason() {
      return reason;
    }
  }

  /**
   * A verdict for each node. One that is out stays so until it is back. One that is leaving is
   * never out, as its data moves anyway.
   *
   * @param topology of the region, with the nodes that are out so far
   * @param presence a node without an entry stays as it is
   * @param inMaintenance ids of the nodes that are expected back
   */
  public Map<String, Verdict> decide(
      Topology topology,
      Optional<Code> code,
      Map<String, Presence> presence,
      Set<String> inMaintenance) {
    var verdicts = new HashMap<String, Verdict>();
    var next = topology;
    double rawBytes = topology.usedBytes() + bytesUnderWay(topology, presence);
    var longestFirst =
        Comparator.comparing((Node node) -> awayFor(node, presence).orElse(Duration.ZERO));
    for (var node : topology.nodes().stream().sorted(longestFirst.reversed()).toList()) {
      var away = awayFor(node, presence);
      Verdict verdict;
      if (node.state() == State.OUT) {
        verdict = isBack(node, presence) ? Verdict.IN : Verdict.OUT;
      } else if (away.isEmpty() || node.state() == State.LEAVING) {
        verdict = Verdict.IN;
      } else if (inMaintenance.contains(node.id())) {
        verdict = Verdict.MAINTENANCE;
      } else if (isZoneAway(topology, node.zone(), presence)) {
        verdict = Verdict.ZONE_AWAY;
      } else if (areTooManyAway(topology, presence)) {
        verdict = Verdict.TOO_MANY_AWAY;
      } else if (away.get().compareTo(outAfter) < 0) {
        verdict = Verdict.WAITING;
      } else {
        var without = next.with(Set.of(node.id()), State.OUT);
        verdict = bySpace(new Domains(without), code, rawBytes);
        next = verdict == Verdict.OUT ? without : next;
      }
      verdicts.put(node.id(), verdict);
    }
    return Map.copyOf(verdicts);
  }

  private boolean isBack(Node node, Map<String, Presence> presence) {
    var seen = presence.get(node.id());
    return seen != null
        && seen.up()
        && (seen.since().compareTo(IN_AFTER_MAX) >= 0 || seen.since().compareTo(outAfter) >= 0);
  }

  private double bytesUnderWay(Topology topology, Map<String, Presence> presence) {
    var rebuilt = outAfter.plus(REBUILDING);
    return topology.nodes().stream()
        .filter(node -> node.state() == State.OUT)
        .filter(node -> awayFor(node, presence).orElse(rebuilt).compareTo(rebuilt) < 0)
        .mapToDouble(Node::usedBytes)
        .sum();
  }

  private static boolean isZoneAway(
      Topology topology, String zone, Map<String, Presence> presence) {
    return topology.nodes().stream()
        .filter(node -> node.zone().equals(zone))
        .allMatch(node -> node.state() == State.OUT || awayFor(node, presence).isPresent());
  }

  /** Many nodes at once are a fault of power or network, and come back with their data. */
  private static boolean areTooManyAway(Topology topology, Map<String, Presence> presence) {
    var in = topology.nodes().stream().filter(node -> node.state() != State.OUT).toList();
    long away = in.stream().filter(node -> awayFor(node, presence).isPresent()).count();
    return away > AWAY_BY_CHANCE && away * 5 > in.size();
  }

  private static Verdict bySpace(Domains domains, Optional<Code> code, double rawBytes) {
    var copies = Shape.ofCopies(domains, code);
    var bulk = code.map(chosen -> Shape.ofShards(domains, chosen)).orElse(copies);
    int placeable = bulk.placeable(domains);
    if (placeable < bulk.width() && copies.placeable(domains) < copies.width()) {
      return Verdict.NO_PLACE;
    }
    double fill = Tables.lowestFill(domains, bulk, rawBytes * placeable / bulk.width());
    return fill <= Tables.FILL_MAX ? Verdict.OUT : Verdict.NO_ROOM;
  }

  private static Optional<Duration> awayFor(Node node, Map<String, Presence> presence) {
    return Optional.ofNullable(presence.get(node.id()))
        .filter(seen -> !seen.up())
        .map(Presence::since);
  }
}
