package coffer.node.index.decision;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentQuery;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.PagedObject;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.bucket.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The reads of an object's extents, whose cost does not depend on how many it has. Pure functions.
 */
public final class ExtentReads {
  /** The tail of a paged object ends with the extent that brings its plaintext to this size. */
  private static final int TAIL_BYTES = 24 << 10;

  private ExtentReads() {}

  static IndexReply find(IndexView view, Bucket bucket, String key, Optional<String> versionId) {
    BucketDecisions.require(view, bucket);
    var row = VersionDecisions.find(view, bucket, key, versionId);
    return row.isPresent() && row.get().extents() > PagedObject.UNPAGED_MAX
        ? new IndexReply.Paged(paged(view, bucket, row.get()))
        : new IndexReply.Found(
            row.map(found -> found.record(ObjectDecisions.extents(view, bucket, found))));
  }

  private static PagedObject paged(IndexView view, Bucket bucket, ObjectRow row) {
    int count = row.extents();
    var numbers = count == row.lastNumber() ? List.<Integer>of() : numbers(view, bucket, row);
    var tail = new ArrayList<Extent>();
    long bytes = 0;
    while (bytes < TAIL_BYTES && tail.size() < PagedObject.UNPAGED_MAX) {
      int index = count - 1 - tail.size();
      var key =
          RowKeys.extent(
              bucket.id(), row.group(), numbers.isEmpty() ? index + 1 : numbers.get(index));
      tail.add(
          ExtentCodec.decode(view.get(key).orElseThrow(ExtentReads::missing), row.sealedKey()));
      bytes += tail.getLast().plainLength();
    }
    return new PagedObject(
        new ObjectRecord(row.info(), tail.reversed()),
        row.group(),
        row.sealedKey().orElseThrow(),
        count,
        numbers);
  }

  /** For an upload that was completed with gaps between its part numbers. */
  private static List<Integer> numbers(IndexView view, Bucket bucket, ObjectRow row) {
    var numbers = new ArrayList<Integer>(row.extents());
    var prefix = RowKeys.extents(bucket.id(), row.group());
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        numbers.add(RowKeys.extentNumber(cursor.key()));
      }
    }
    if (numbers.size() != row.extents()) {
      throw missing();
    }
    return numbers;
  }

  /** The id of an object's first stream; empty text if it has none. */
  static String firstStream(IndexView view, Bucket bucket, ObjectRow row) {
    if (row.extents() == 0) {
      return "";
    }
    int number = row.extents() == row.lastNumber() ? 1 : numbers(view, bucket, row).getFirst();
    var first =
        view.get(RowKeys.extent(bucket.id(), row.group(), number))
            .orElseThrow(ExtentReads::missing);
    return ExtentCodec.decode(first, row.sealedKey()).streamId();
  }

  /**
   * Reads a page, which is empty if these rows lack the group.
   *
   * @param deleted whether the rows are those from before the object's deletion
   */
  public static IndexReply.ExtentRows page(
      IndexView view, IndexCall.ReadExtents call, boolean deleted) {
    var query = call.query();
    var owner = query.owner();
    // A change of the object's KMS key changes its row and its extents together.
    var sealedKey =
        VersionDecisions.version(view, owner.bucket(), owner.key(), owner.versionId().orElseThrow())
            .flatMap(VersionRow::object)
            .filter(row -> row.group().equals(query.group()))
            .flatMap(ObjectRow::sealedKey)
            .orElse(query.sealedKey());
    var span = query.span();
    var rows = new ArrayList<byte[]>();
    var prefix = group(call);
    try (var cursor = view.cursor(prefix)) {
      long end = 0;
      long heapBytes = 0;
      for (cursor.seek(RowKeys.extent(owner.bucket().id(), query.group(), span.firstNumber()));
          cursor.on(prefix);
          cursor.next()) {
        var row = cursor.value();
        end += ExtentCodec.plainLength(row);
        rows.add(end > span.dataFrom() ? row : ExtentCodec.withoutInlineData(row));
        heapBytes += Math.max(ExtentQuery.EXTENT_BYTES, rows.getLast().length);
        if (end >= span.until()
            || heapBytes >= span.heapBytes()
            || RowKeys.extentNumber(cursor.key()) >= span.lastNumber()) {
          break;
        }
      }
    }
    return new IndexReply.ExtentRows(rows, sealedKey, deleted);
  }

  /** The key prefix of the extents that a call reads. */
  public static byte[] group(IndexCall.ReadExtents call) {
    return RowKeys.extents(call.query().owner().bucket().id(), call.query().group());
  }

  static CorruptRowException missing() {
    return new CorruptRowException("an object with missing extents");
  }
}
