package coffer.simulation.check;

import coffer.admin.AdminRoute;
import coffer.node.admin.storage.IndexRoutes;
import coffer.node.cluster.status.IndexNodes;
import coffer.node.index.IndexNode;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.BucketHome;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.Folders;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.store.bucket.Bucket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What the nodes really hold of the buckets on index nodes, whatever the status says. */
record StorageNodes(List<Held> nodes) {
  private static final List<Byte> ROWS_OF_OBJECTS =
      List.of(RowKeys.OBJECT, RowKeys.EXTENT, RowKeys.UPLOAD, RowKeys.VERSION);

  /**
   * @param files the logs, rows and notes that it has of the group of objects
   * @param bucketsInRegion the ids of the buckets of which its region's rows have objects
   */
  record Held(String node, boolean chosen, List<String> files, Set<String> bucketsInRegion) {}

  /** Fails as a request does. */
  static StorageNodes of(List<SimulatedNode> nodes) {
    var chosen =
        nodes.getFirst().admin(IndexRoutes.SHOW, AdminRoute.NONE).getFirst().nodes().stream()
            .filter(IndexNodes.Node::chosen)
            .map(IndexNodes.Node::id)
            .toList();
    return new StorageNodes(
        nodes.stream()
            .map(
                node ->
                    node.ask(
                        process ->
                            new Held(
                                node.toString(),
                                chosen.contains(node.id()),
                                files(node),
                                bucketsInRegion(process))))
            .toList());
  }

  private static List<String> files(SimulatedNode node) throws IOException {
    var data = node.host().devices().getFirst().folder();
    var files = new ArrayList<>(Folders.list(data.resolve("index")));
    files.addAll(Folders.list(data.resolve("raft")));
    var log = RaftFolder.groupId(GroupDirectory.OBJECTS).getUuid().toString();
    return files.stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.startsWith(GroupDirectory.OBJECTS) || name.startsWith(log))
        .toList();
  }

  private static Set<String> bucketsInRegion(SimulatedProcess node) {
    var rows = (IndexRows) node.get(IndexNode.class).replicas().getFirst().rows();
    return rows.read(
        view -> {
          var ids = new TreeSet<String>();
          for (byte kind : ROWS_OF_OBJECTS) {
            view.forEach(
                RowKeys.kind(kind),
                (key, _) -> ids.add(HexFormat.of().formatHex(key, 1, 1 + RowKeys.ID_BYTES)));
          }
          return ids;
        });
  }

  /** The ids of those buckets that may have objects in the region's rows. */
  static Set<String> ofRegion(List<Bucket> buckets) {
    return buckets.stream()
        .filter(bucket -> BucketHome.named(bucket).isEmpty())
        .map(Bucket::id)
        .collect(Collectors.toSet());
  }

  /** How the nodes differ from a cluster in which exactly the chosen ones have the rows. */
  List<String> differences(Set<String> bucketsOfRegion) {
    var found = new ArrayList<String>();
    for (var held : nodes) {
      if (held.chosen() && !held.files().contains(GroupDirectory.OBJECTS)) {
        found.add(held.node() + " is an index node without rows");
      } else if (!held.chosen() && !held.files().isEmpty()) {
        found.add(held.node() + " is no index node, but has " + held.files());
      }
      held.bucketsInRegion().stream()
          .filter(id -> !bucketsOfRegion.contains(id))
          .forEach(
              id -> found.add(held.node() + " has objects of " + id + " in the region's rows"));
    }
    return found;
  }
}
