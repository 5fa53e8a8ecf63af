package coffer.node.index.decision;

import coffer.node.index.record.Appends;
import coffer.node.index.record.Conditions;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.PagedObject;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumMath;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Provenance;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** The decisions about objects. Pure functions from rows to changes; {@code now} dates garbage. */
final class ObjectDecisions {
  /** Limit of parts and appends of one object (API page of PutObject). */
  static final int PARTS_MAX = 10_000;

  private ObjectDecisions() {}

  static Optional<ObjectRow> row(IndexView view, Bucket bucket, String key) {
    return view.get(RowKeys.object(bucket.id(), key)).map(row -> ObjectRow.decode(key, row));
  }

  static Optional<ObjectRecord> find(
      IndexView view, Bucket bucket, String key, Optional<String> versionId) {
    BucketDecisions.require(view, bucket);
    return VersionDecisions.find(view, bucket, key, versionId)
        .map(row -> row.record(extents(view, bucket, row)));
  }

  /**
   * As {@link #find}, without extents.
   *
   * @param parts whether to include those that the API reports as parts
   */
  static Optional<ObjectRecord> info(
      IndexView view, Bucket bucket, String key, Optional<String> versionId, boolean parts) {
    BucketDecisions.require(view, bucket);
    return VersionDecisions.find(view, bucket, key, versionId)
        .map(row -> row.record(parts && row.parted() ? withoutData(view, bucket, row) : List.of()));
  }

  static List<Extent> extents(IndexView view, Bucket bucket, ObjectRow row) {
    return extents(view, bucket, row, UnaryOperator.identity());
  }

  static List<Extent> withoutData(IndexView view, Bucket bucket, ObjectRow row) {
    return extents(view, bucket, row, ExtentCodec::withoutInlineData);
  }

  private static List<Extent> extents(
      IndexView view, Bucket bucket, ObjectRow row, UnaryOperator<byte[]> kept) {
    var extents = new ArrayList<Extent>(row.extents());
    row.forEachExtent(
        view,
        bucket.id(),
        (key, extent) -> extents.add(ExtentCodec.decode(kept.apply(extent), row.sealedKey())));
    if (extents.size() != row.extents()) {
      throw ExtentReads.missing();
    }
    return extents;
  }

  /** Stores an object; returns the new version's id. */
  static Decision<Optional<String>> put(
      IndexView view, Bucket bucket, ObjectRecord record, WriteCondition condition, Instant now) {
    BucketDecisions.require(view, bucket);
    var fresh = ObjectRow.of(record);
    var present = row(view, bucket, record.info().key());
    if (fresh.extents() > 0
        && present.filter(row -> row.group().equals(fresh.group())).isPresent()) {
      // The same streams again: a retry of a call whose answer was lost.
      return Decision.unchanged(present.flatMap(row -> row.info().versionId()));
    }
    Conditions.checkWrite(condition, present.map(ObjectRow::info));
    return replacing(view, bucket, present, record, fresh, condition, now);
  }

  private static Decision<Optional<String>> replacing(
      IndexView view,
      Bucket bucket,
      Optional<ObjectRow> present,
      ObjectRecord record,
      ObjectRow fresh,
      WriteCondition condition,
      Instant now) {
    var changes = new RowChanges();
    var placed = place(view, changes, bucket, present, fresh, condition, now);
    for (var extent : record.extents()) {
      changes.put(
          RowKeys.extent(bucket.id(), fresh.group(), extent.partNumber()),
          ExtentCodec.encode(extent, fresh.sealedKey()));
    }
    return new Decision<>(changes, placed.info().versionId());
  }

  /** Stores the row of a new object, whose extents the caller stores; returns it as stored. */
  static ObjectRow place(
      IndexView view,
      RowChanges changes,
      Bucket bucket,
      Optional<ObjectRow> present,
      ObjectRow fresh,
      WriteCondition condition,
      Instant now) {
    var imported = Provenance.of(fresh.info().headers());
    if (imported.isPresent()) {
      return ImportDecisions.object(
          view, changes, bucket, fresh, imported.get(), condition.deletionDenial(), now);
    }
    var key = fresh.info().key();
    var promised = fresh.version();
    if (promised.isPresent()
        && VersionDecisions.isOvertaken(view, bucket, present, fresh, condition, now)) {
      var noncurrent = LockDecisions.withDefault(bucket, fresh, now);
      VersionDecisions.put(changes, bucket, key, VersionRow.of(noncurrent));
      return noncurrent;
    }
    var version = VersionDecisions.displace(view, changes, bucket, key, present, fresh.tail(), now);
    var placed =
        LockDecisions.withDefault(
            bucket, promised.or(() -> version).map(fresh::withVersion).orElse(fresh), now);
    changes.put(RowKeys.object(bucket.id(), key), placed);
    return placed;
  }

  /** Makes the data of an object garbage; fails with AccessDenied if it has a lock. */
  static void dropExtents(
      IndexView view,
      RowChanges changes,
      Bucket bucket,
      Optional<ObjectRow> replaced,
      Instant now) {
    LockDecisions.requireNoLock(replaced);
    dropDeletable(view, changes, bucket, replaced, now);
  }

  /** As {@link #dropExtents}, for an object whose lock has been checked. */
  static void dropDeletable(
      IndexView view,
      RowChanges changes,
      Bucket bucket,
      Optional<ObjectRow> replaced,
      Instant now) {
    replaced.ifPresent(
        row ->
            row.forEachExtent(
                view,
                bucket.id(),
                (key, extent) -> GarbageDecisions.drop(changes, key, extent, now)));
  }

  static Decision<ObjectRecord> append(
      IndexView view,
      Bucket bucket,
      ObjectRecord draft,
      long offset,
      WriteCondition condition,
      Instant now) {
    BucketDecisions.require(view, bucket);
    var present = row(view, bucket, draft.info().key());
    var added = draft.info();
    Appends.check(
        present.map(ObjectRow::info),
        condition,
        offset,
        OptionalLong.of(added.size()),
        added.encryption());
    if (present.isEmpty()) {
      var fresh = ObjectRow.of(draft);
      return replacing(view, bucket, present, draft, fresh, condition, now)
          .map(version -> fresh.record(draft.extents()));
    }
    return appendTo(view, bucket, present.get(), draft);
  }

  private static Decision<ObjectRecord> appendTo(
      IndexView view, Bucket bucket, ObjectRow row, ObjectRecord draft) {
    if (row.extents() >= PARTS_MAX) {
      throw new StoreException(Failure.TOO_MANY_PARTS);
    }
    var added = numbered(draft.extents().getFirst(), row.lastNumber() + 1);
    var group = row.extents() == 0 ? added.streamId() : row.group();
    var sealedKey = row.sealedKey().or(() -> Optional.of(added.sealedKey()));
    var old = row.info();
    var info =
        new ObjectInfo(
            old.key(),
            old.size() + added.plainLength(),
            draft.info().etag(),
            draft.info().lastModified(),
            old.headers(),
            old.encryption(),
            appended(view, bucket, row, added, draft.info()),
            List.of());
    var changed =
        new ObjectRow(
            info, group, row.extents() + 1, added.partNumber(), true, sealedKey, Optional.empty());
    var changes =
        new RowChanges()
            .put(
                RowKeys.extent(bucket.id(), group, added.partNumber()),
                ExtentCodec.encode(added, sealedKey))
            .put(RowKeys.object(bucket.id(), old.key()), changed.encode());
    return new Decision<>(changes, new ObjectRecord(info, List.of(added)));
  }

  private static Extent numbered(Extent extent, int number) {
    return new Extent(
        number,
        extent.plainLength(),
        extent.streamId(),
        extent.sealedKey(),
        extent.wrappedKey(),
        extent.streamHeader(),
        extent.location(),
        extent.etag(),
        extent.checksum(),
        extent.lastModified());
  }

  /**
   * Full-object CRCs are combined; other checksums become composite. The row of a paged object gets
   * no composite value, which would need all extents, if the draft has none.
   */
  private static Optional<Checksum> appended(
      IndexView view, Bucket bucket, ObjectRow row, Extent added, ObjectInfo draft) {
    var old = row.info();
    if (old.checksum().isEmpty() || added.checksum().isEmpty()) {
      return Optional.empty();
    }
    var before = old.checksum().get();
    var more = added.checksum().get();
    if (before.algorithm() != more.algorithm()) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "Checksum Type mismatch occurred, expected checksum Type: %s, actual checksum Type: %s"
              .formatted(before.algorithm().wireName(), more.algorithm().wireName()));
    }
    if (before.type() == Checksum.Type.FULL_OBJECT && before.algorithm().isCombinable()) {
      return Optional.of(
          before.withValue(
              before.isSealed() || more.isSealed()
                  ? Checksum.SEALED
                  : ChecksumMath.combine(
                      before.algorithm(), before.value(), more.value(), added.plainLength())));
    }
    if (before.isSealed()
        || (row.extents() >= PagedObject.UNPAGED_MAX && draft.hasSealedChecksums())) {
      return Optional.of(
          new Checksum(before.algorithm(), Checksum.Type.COMPOSITE, Checksum.SEALED));
    }
    var all = new ArrayList<>(withoutData(view, bucket, row));
    all.add(added);
    return SealedChecksums.ofAll(before.algorithm(), Checksum.Type.COMPOSITE, all);
  }

  static Decision<Boolean> delete(
      IndexView view, Bucket bucket, String key, WriteCondition condition, Instant now) {
    BucketDecisions.require(view, bucket);
    var present = row(view, bucket, key);
    Conditions.checkDelete(condition, present.map(ObjectRow::info));
    if (present.isEmpty()) {
      return Decision.unchanged(false);
    }
    var changes = new RowChanges();
    dropExtents(view, changes, bucket, present, now);
    return new Decision<>(changes.delete(RowKeys.object(bucket.id(), key)), true);
  }
}
