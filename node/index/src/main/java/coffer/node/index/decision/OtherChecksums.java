package coffer.node.index.decision;

import coffer.node.index.record.Extent;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.PartChecksums;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rows with the further checksums of the parts of an upload in progress. An extent has room for
 * one checksum only, and earlier releases take a longer row for a damaged one. So these are rows of
 * the kind of client tokens, which all releases carry along, under names that no token can have.
 *
 * <p>Rows: the part's stream id, the number of checksums, and the algorithm and value of each.
 */
final class OtherChecksums {
  private static final int VERSION = 1;

  private OtherChecksums() {}

  static void put(
      RowChanges changes, String bucketId, String group, Extent part, List<Checksum> others) {
    if (others.isEmpty()) {
      return;
    }
    var row = new RowWriter(VERSION, 128).string(part.streamId()).number(others.size());
    others.forEach(checksum -> row.string(checksum.algorithm().name()).string(checksum.value()));
    changes.put(key(bucketId, group, part), row.toBytes());
  }

  /** Keeps the checksums of a part in another form, or for another stream of the same plaintext. */
  static void move(
      IndexView view,
      RowChanges changes,
      String bucketId,
      String group,
      Extent from,
      Extent to,
      Function<Checksum, Optional<Checksum>> change) {
    if (view.get(key(bucketId, group, from)).isPresent()) {
      var others = of(view, bucketId, group, from).others();
      changes.delete(key(bucketId, group, from));
      put(
          changes,
          bucketId,
          group,
          to,
          others.stream().map(change).flatMap(Optional::stream).toList());
    }
  }

  /** All checksums of a part. */
  static PartChecksums of(IndexView view, String bucketId, String group, Extent part) {
    var others = view.get(key(bucketId, group, part)).map(row -> decode(row, part));
    return new PartChecksums(part.plainLength(), part.checksum(), others.orElse(List.of()));
  }

  /** The row is that of another stream if an earlier release has replaced the part. */
  private static List<Checksum> decode(byte[] row, Extent part) {
    var reader = new RowReader(row, VERSION);
    var others = new ArrayList<Checksum>();
    if (reader.string().equals(part.streamId())) {
      for (int left = reader.count(); left > 0; left--) {
        var algorithm = ChecksumAlgorithm.valueOf(reader.string());
        others.add(new Checksum(algorithm, Checksum.Type.FULL_OBJECT, reader.string()));
      }
    }
    return others;
  }

  /** Deletes the rows of an upload that ends. */
  static void drop(IndexView view, RowChanges changes, String bucketId, String group) {
    var prefix = prefix(bucketId, group);
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        changes.delete(cursor.key());
      }
    }
  }

  private static byte[] prefix(String bucketId, String group) {
    return RowKeys.token(bucketId, "\0" + group);
  }

  private static byte[] key(String bucketId, String group, Extent part) {
    return RowKeys.join(prefix(bucketId, group), RowKeys.utf8(Integer.toString(part.partNumber())));
  }
}
