package coffer.lab.fault;

import coffer.lab.cluster.LabJson;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.NodeNetwork.Undo;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The conditions inside the nodes that faults have set: slow and full disks, a key service that is
 * slow or down, and targets that cannot be reached. They hold for restarted nodes too.
 */
final class NodeConditions {
  @GuardedBy("this")
  private final Map<NodeId, List<Condition>> conditions = new HashMap<>();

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

  /** Sets the conditions of a node, also for its next start. */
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
    Undo undo = () -> change(node, present -> present.remove(condition));
    try {
      change(node, present -> present.add(condition));
    } catch (IOException failed) {
      // The node's next start must not find a fault that was never injected.
      undo.undo();
      throw failed;
    }
    return undo;
  }

  private synchronized void change(NodeId node, Consumer<List<Condition>> change)
      throws IOException {
    var present = conditions.computeIfAbsent(node, _ -> new ArrayList<>());
    change.accept(present);
    nodes.set(node, text(present));
  }

  /** The conditions of a node as it takes them. Delays of the same thing add up. */
  private static String text(List<Condition> conditions) throws IOException {
    long flush = 0;
    long keys = 0;
    boolean full = false;
    boolean down = false;
    var slow = new HashMap<String, Long>();
    var hung = new ArrayList<String>();
    var filled = new ArrayList<String>();
    var unreachable = new ArrayList<String>();
    for (var condition : conditions) {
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
