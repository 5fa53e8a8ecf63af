package coffer.rig.soak;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind;
import java.util.List;

/** One run of a soak: a round of a few kinds of faults. */
public record Trial(long seed, Topology topology, List<FaultKind> kinds, boolean events) {
  public static final int ROUNDS = 1;
  public static final int CLIENTS = 8;

  /** The highest {@link #rate}. */
  public static final int RATE = 60;

  public Trial {
    kinds = List.copyOf(kinds);
  }

  /** Returns the kinds as {@code --faults} names them. */
  public List<String> words() {
    return kinds.stream().map(FaultKind::word).toList();
  }

  /**
   * Returns the operations per second, which leave two cores time to heal. Coded writes cost each
   * node work on each drive, and nodes that are starved take each other for silent.
   */
  public int rate() {
    return topology.drives() == 1 ? RATE : RATE / topology.nodes().size();
  }

  /** Returns the command that repeats it. */
  public String command() {
    return "deploy/bin/rig run --seed %d --zones %d --nodes %d%s --faults %s --rounds %d --clients %d --rate %d%s"
        .formatted(
            seed,
            topology.zones(),
            topology.nodesPerZone(),
            topology.drives() == 1 ? "" : " --drives " + topology.drives(),
            String.join(",", words()),
            ROUNDS,
            CLIENTS,
            rate(),
            events ? " --events" : "");
  }
}
