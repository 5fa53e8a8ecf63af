package coffer.lab.fault;

import coffer.lab.cluster.LabJson;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.NodeNetwork.Undo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The conditions inside the nodes that faults have set: slow and full disks, a key service that is
 * slow or down, and targets that cannot be reached. They hold for restarted nodes too.
 */
final class NodeConditions {
  private final Map<NodeId, List<Condition>> conditions = new ConcurrentHashMap<>();
  private final NodeSetter nodes;

  /** A condition of a node. */
  sealed interface Condition {
    record FlushDelay(long millis) implements Condition {}

    record DiskFull() implements Condition {}

    record DriveSlow(Path folder, long millis) implements Condition {}

    record DriveHung(Path folder) implements Condition {}

    record DriveFull(Path folder) implements Condition {}

    record KeysDelay(long millis) implements Condition {}

    record KeysDown() implements Condition {}

    record Unreachable(String target) implements Condition {}
  }

  /** Sets the conditions of a running node. */
  interface NodeSetter {
    /**
     * @param text all its conditions, in JSON
     */
    void set(NodeId node, String text) throws IOException;
  }

  NodeConditions(NodeSetter nodes) {
    this.nodes = nodes;
  }

  /** Adds a condition until it is undone. */
  Undo add(NodeId node, Condition condition) throws IOException {
    change(node, condition, true);
    try {
      nodes.set(node, text(node));
    } catch (IOException failed) {
      change(node, condition, false);
      throw failed;
    }
    return () -> {
      change(node, condition, false);
      nodes.set(node, text(node));
    };
  }

  private void change(NodeId node, Condition condition, boolean added) {
    conditions.compute(
        node,
        (same, present) -> {
          var changed = present == null ? new ArrayList<Condition>() : new ArrayList<>(present);
          if (added) {
            changed.add(condition);
          } else {
            changed.remove(condition);
          }
          return changed;
        });
  }

  /** Sets the conditions of a node that was just started, or paused while they changed. */
  void restore(NodeId node) throws IOException {
    if (conditions.containsKey(node)) {
      nodes.set(node, text(node));
    }
  }

  /** The conditions of a node as it takes them. Delays of the same thing add up. */
  private String text(NodeId node) throws IOException {
    long flush = 0;
    long keys = 0;
    boolean full = false;
    boolean down = false;
    var slow = new HashMap<String, Long>();
    var hung = new ArrayList<String>();
    var filled = new ArrayList<String>();
    var unreachable = new ArrayList<String>();
    for (var condition : conditions.getOrDefault(node, List.of())) {
      switch (condition) {
        case Condition.FlushDelay(var millis) -> flush += millis;
        case Condition.KeysDelay(var millis) -> keys += millis;
        case Condition.DiskFull() -> full = true;
        case Condition.DriveSlow(var folder, var millis) ->
            slow.merge(folder.toString(), millis, Long::sum);
        case Condition.DriveHung(var folder) -> hung.add(folder.toString());
        case Condition.DriveFull(var folder) -> filled.add(folder.toString());
        case Condition.KeysDown() -> down = true;
        case Condition.Unreachable(var target) -> unreachable.add(target);
      }
    }
    return LabJson.MAPPER.writeValueAsString(
        Map.of(
            "flushMillis",
            flush,
            "diskFull",
            full,
            "slowDrives",
            slow,
            "hungDrives",
            hung,
            "fullDrives",
            filled,
            "keysMillis",
            keys,
            "keysDown",
            down,
            "unreachable",
            unreachable));
  }
}
