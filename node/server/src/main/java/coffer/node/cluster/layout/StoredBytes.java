package coffer.node.cluster.layout;

import coffer.node.index.GroupRows;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import java.util.List;

/**
 * The bytes of a group's blobs, each counted once.
 *
 * @param codable of the blobs that are stored as shards where there is a code
 * @param copied of those that are always copies
 */
record StoredBytes(long codable, long copied) {
  /** Enough for an error of a few percent, unless a few blobs have most of the bytes. */
  private static final int SAMPLE = 20_000;

  StoredBytes plus(StoredBytes other) {
    return new StoredBytes(codable + other.codable, copied + other.copied);
  }

  /** Exact for a small group, and else estimated from its first partitions. Blocks. */
  static StoredBytes of(GroupRows rows) {
    long codable = 0;
    long copied = 0;
    long blobs = 0;
    int partitions = 0;
    for (var digests = rows.digests();
        partitions < Partitions.COUNT && blobs < SAMPLE;
        partitions++) {
      if (digests.get(partitions).count() == 0) {
        continue;
      }
      var pages = rows.blobsIn(List.of(partitions));
      for (var page = pages.next(); page.isPresent(); page = pages.next()) {
        for (var blob : page.get()) {
          blobs++;
          if (PieceId.isCodable(blob.blobId())) {
            codable += blob.storedBytes();
          } else {
            copied += blob.storedBytes();
          }
        }
      }
    }
    double scale = (double) Partitions.COUNT / partitions;
    return new StoredBytes(Math.round(codable * scale), Math.round(copied * scale));
  }
}
