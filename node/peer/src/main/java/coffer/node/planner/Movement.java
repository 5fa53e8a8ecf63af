package coffer.node.planner;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The bytes that a change of layout writes and frees, as fractions of the raw bytes that are stored
 * before it. It assumes that large blobs make up the bytes.
 *
 * @param nodes by id, sorted; all that have slots before or after
 */
public record Movement(Map<String, Flow> nodes) {

  /** What one node receives, and what it deletes afterwards. */
  public record Flow(double in, double out) {}

  public Movement {
    nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
  }

  /** What all nodes receive. */
  public double written() {
    return nodes.values().stream().mapToDouble(Flow::in).sum();
  }

  public static Movement between(Layout old, Layout next) {
    var kept = new HashMap<String, Double>();
    if (old.code().equals(next.code())) {
      double piece = 1.0 / Partitions.COUNT / Outlook.needed(old);
      for (int partition = 0; partition < Partitions.COUNT; partition++) {
        staying(old, next, partition).forEach(node -> kept.merge(node, piece, Double::sum));
      }
    }
    return of(Outlook.loads(old), kept, Outlook.loads(next));
  }

  /** The nodes that keep a piece, once for each. Only shards are bound to their slot's number. */
  private static List<String> staying(Layout old, Layout next, int partition) {
    var before = Outlook.bulk(old).row(partition);
    var after = new ArrayList<>(Outlook.bulk(next).row(partition));
    var staying = new ArrayList<String>();
    for (int slot = 0; slot < before.size(); slot++) {
      var node = before.get(slot);
      if (old.code().isPresent() ? after.get(slot).equals(node) : after.remove(node)) {
        staying.add(node);
      }
    }
    return staying;
  }

  /**
   * An estimate for a scope's first layout.
   *
   * @param members as {@link Placement} sees them
   */
  public static Movement fromHash(Scope scope, List<Member> members, Layout next) {
    var loads = new HashMap<String, Double>();
    var kept = new HashMap<String, Double>();
    var random = new Random(0);
    var id = new byte[16];
    double copy = 1.0 / Partitions.COUNT;
    // The hash has nothing to do with partitions, so any blob can stand for one.
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      random.nextBytes(id);
      var row = new HashSet<>(next.copies().row(partition));
      for (var target : Placement.targets(scope, HexFormat.of().formatHex(id), members)) {
        loads.merge(target.nodeId(), copy, Double::sum);
        if (next.code().isEmpty() && row.contains(target.nodeId())) {
          kept.merge(target.nodeId(), copy, Double::sum);
        }
      }
    }
    return of(loads, kept, Outlook.loads(next));
  }

  /** All three in bytes on each node for each byte of large blobs. */
  private static Movement of(
      Map<String, Double> before, Map<String, Double> kept, Map<String, Double> after) {
    double stored = Math.max(1, before.values().stream().mapToDouble(load -> load).sum());
    var ids = new HashSet<>(before.keySet());
    ids.addAll(after.keySet());
    var flows = new HashMap<String, Flow>();
    for (var id : ids) {
      double stays = kept.getOrDefault(id, 0.0);
      flows.put(
          id,
          new Flow(
              part(after.getOrDefault(id, 0.0) - stays, stored),
              part(before.getOrDefault(id, 0.0) - stays, stored)));
    }
    return new Movement(flows);
  }

  /** Less than a slot is left over from rounding. */
  private static double part(double load, double stored) {
    return load < 1e-9 ? 0 : load / stored;
  }
}
