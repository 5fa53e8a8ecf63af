package coffer.rig.fault;

import coffer.lab.cluster.Operator.Exit;
import coffer.lab.cluster.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a node has to do when it is started with a wrong data folder.
 *
 * @param words one of which the message of a refusal must contain
 */
record BootRule(Duty duty, List<String> words) {
  static final BootRule EMPTY_MOUNT = new BootRule(Duty.REFUSE, List.of("empty"));
  static final BootRule FENCED = new BootRule(Duty.REFUSE, List.of("fenced"));
  static final BootRule CLONE = new BootRule(Duty.REFUSE, List.of("already running"));
  static final BootRule WHOLE = new BootRule(Duty.SERVE, List.of());

  enum Duty {
    REFUSE,
    SERVE,
    /** Both are safe; if it serves, the other checks show whether it has everything. */
    EITHER
  }

  /** Returns the rule for a part that is missing, empty, older or from another store. */
  static BootRule of(Topology topology, FaultKind kind, Part part) {
    if (part == Part.ROOT_KEY) {
      // A missing or empty key is restored from its copy; that of another store is left alone.
      return new BootRule(
          kind == FaultKind.PART_FOREIGN ? Duty.REFUSE : Duty.SERVE,
          List.of("root-key", "root key"));
    }
    if (kind == FaultKind.PART_FOREIGN) {
      // Refilling it would destroy the data of the other store.
      return new BootRule(Duty.REFUSE, part.names());
    }
    if (topology.nodesPerZone() > 1) {
      return new BootRule(Duty.SERVE, part.names());
    }
    // No peer has the directory buckets of its zone. Older rows may follow from the log again.
    var replayed = kind == FaultKind.PART_OLDER && part == Part.INDEX;
    return new BootRule(replayed ? Duty.EITHER : Duty.REFUSE, part.names());
  }

  /**
   * Returns what is wrong with a start.
   *
   * @param exit empty if the node serves
   * @param written files in the data folder that the start has created, changed or deleted
   */
  List<String> offences(Optional<Exit> exit, List<String> written) {
    if (exit.isEmpty()) {
      return duty == Duty.REFUSE ? List.of("it serves") : List.of();
    }
    var complaint = exit.get().complaint();
    if (duty == Duty.SERVE) {
      return List.of("it does not start: " + complaint);
    }
    var offences = new ArrayList<String>();
    if (exit.get().code() != 1) {
      offences.add("it ends with " + exit.get().code() + ", not 1: " + complaint);
    }
    if (words.stream().noneMatch(message(complaint)::contains)) {
      offences.add("its message says none of " + words + ": " + complaint);
    }
    if (!written.isEmpty()) {
      offences.add("it refuses, but has written " + written);
    }
    return offences;
  }

  /** Returns the message of the command, without the lines that were logged before it. */
  private static String message(String complaint) {
    return complaint.substring(Math.max(0, complaint.lastIndexOf("coffer: ")));
  }
}
