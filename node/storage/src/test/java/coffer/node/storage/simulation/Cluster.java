package coffer.node.storage.simulation;

import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.OutPolicy;
import coffer.node.planner.OutPolicy.Presence;
import coffer.node.planner.OutPolicy.Verdict;
import coffer.node.planner.Topology.State;
import coffer.node.storage.simulation.Fleet.Blob;
import coffer.node.storage.simulation.Fleet.Drive;
import coffer.node.storage.simulation.Fleet.Server;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the software does with a fleet, hour by hour: it keeps the layout, and repairs. */
final class Cluster {
  private final OutPolicy outPolicy = new OutPolicy(Duration.ofMinutes(30));
  private final Fleet fleet;
  private final Decisions decisions;
  private final Checker checker;
  private final Repairs repairs;
  private final Map<String, Layout> beforeOut = new HashMap<>();

  /** Blobs that were touched since the cluster was last at rest. */
  private final Set<Blob> touched = new HashSet<>();

  private Layout layout;

  Cluster(Fleet fleet, Decisions decisions, Checker checker) {
    this.fleet = fleet;
    this.decisions = decisions;
    this.checker = checker;
    repairs = new Repairs(fleet, decisions, checker);
    layout = decisions.layout(Optional.empty(), fleet.topology(), Map.of());
    checker.planned(layout, Set.of());
    fleet.blobs.forEach(this::overwrite);
  }

  void overwrite(Blob blob) {
    repairs.overwrite(blob, layout);
    touched.add(blob);
  }

  /**
   * @param counts false if its server's whole share moves, which the checker counts
   */
  void wipe(Drive drive, boolean counts) {
    long bytes = counts ? drive.usedBytes : 0;
    var blobs = fleet.wipe(drive);
    checker.destroyed(blobs, bytes);
    examine(blobs);
  }

  void replace(Server server, Drive failed, Drive added) {
    server.drives.set(server.drives.indexOf(failed), added);
    repairs.fill(server, added);
  }

  /** What the region's leader does after a change, or when a time limit has passed. */
  void decide(long hour, boolean changed) {
    var returning = new HashMap<String, Layout>();
    boolean allIn = fleet.servers().stream().allMatch(one -> one.up && one.state != State.OUT);
    if ((allIn || !changeStates(hour, returning)) && !changed) {
      return;
    }
    var old = layout;
    layout = decisions.layout(Optional.of(old), fleet.topology(), returning);
    checker.planned(layout, returning.keySet());
    if (!layout.equals(old)) {
      var affected = affected(old);
      checker.changed(old, layout, affected);
      examine(affected);
    }
    repairs.retry();
  }

  private boolean changeStates(long hour, Map<String, Layout> returning) {
    var presence = new HashMap<String, Presence>();
    for (var server : fleet.servers()) {
      presence.put(server.id, new Presence(server.up, Duration.ofHours(hour - server.since)));
    }
    var inMaintenance =
        fleet.servers().stream()
            .filter(server -> server.inMaintenance)
            .map(server -> server.id)
            .collect(Collectors.toSet());
    var verdicts = outPolicy.decide(fleet.topology(), layout.code(), presence, inMaintenance);
    boolean changed = false;
    for (var server : fleet.servers()) {
      boolean out = verdicts.get(server.id) == Verdict.OUT;
      if (out && server.state == State.SERVING) {
        checker.goingOut(server);
        server.state = State.OUT;
        beforeOut.put(server.id, layout);
        changed = true;
      } else if (!out && server.state == State.OUT) {
        server.state = State.SERVING;
        returning.put(server.id, beforeOut.remove(server.id));
        changed = true;
      }
    }
    return changed;
  }

  /** Returns whether there is more to do. */
  boolean workForAnHour() {
    repairs.workForAnHour(layout);
    for (var server : List.copyOf(fleet.servers())) {
      if (server.state == State.LEAVING && server.usedBytes() == 0) {
        fleet.remove(server);
      }
    }
    if (!repairs.isBusy() && fleet.servers().stream().allMatch(Cluster::isSettled)) {
      checker.settled(layout, touched);
      checker.atRest();
      touched.clear();
    }
    return repairs.isBusy();
  }

  /** In the end every server is back or replaced, so all must be well. */
  void finish() {
    checker.settled(layout, fleet.blobs);
    checker.atRest();
  }

  private static boolean isSettled(Server server) {
    return server.up == (server.state != State.OUT);
  }

  private void examine(List<Blob> blobs) {
    repairs.examine(blobs);
    touched.addAll(blobs);
  }

  private List<Blob> affected(Layout old) {
    var copies = differing(old.copies(), layout.copies());
    var shards =
        differing(old.shards().orElseThrow().table(), layout.shards().orElseThrow().table());
    return fleet.blobs.stream()
        .filter(blob -> (PieceId.isCodable(blob.id) ? shards : copies)[blob.partition])
        .toList();
  }

  private static boolean[] differing(SlotTable old, SlotTable next) {
    var differs = new boolean[Partitions.COUNT];
    for (int partition = 0; partition < differs.length; partition++) {
      for (int slot = 0; slot < old.width(); slot++) {
        differs[partition] |= !old.node(partition, slot).equals(next.node(partition, slot));
      }
    }
    return differs;
  }
}
