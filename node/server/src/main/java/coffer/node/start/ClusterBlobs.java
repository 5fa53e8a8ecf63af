package coffer.node.start;

import coffer.node.config.UpkeepSettings;
import coffer.node.index.IndexNode;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.ChunkHandler;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.node.storage.write.MinRedundancy;

/** The blob store of a clustered node, and the server for the chunk calls of other nodes. */
record ClusterBlobs(LayoutBlobStore store, ChunkHandler handler) {

  static ClusterBlobs of(
      IndexNode index,
      LocalBlobs disk,
      ChunkCalls calls,
      DamageReports repair,
      UpkeepSettings upkeep) {
    var store =
        new LayoutBlobStore(
            disk, calls, index.view(), repair, new MinRedundancy(upkeep.minRedundancy()));
    store.onPlaced(index::placed);
    return new ClusterBlobs(store, ChunkHandler.over(disk, repair));
  }
}
