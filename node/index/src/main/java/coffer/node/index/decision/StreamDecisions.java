package coffer.node.index.decision;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.record.Extent;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.StreamKey;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.node.index.record.UploadRecord;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.UploadCodec;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.PartKeys;
import coffer.store.object.Uploads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * The decisions of re-encryption in place. Pure functions.
 *
 * <p>The streams of an object may not fit into one log entry, so they are replaced a page at a
 * time. The object stays readable in between, because each new extent carries its own sealed key.
 * The row of the object or upload changes with the last page. Locks do not matter, since the
 * plaintext stays the same.
 */
final class StreamDecisions {
  /** So many inline streams with the longest encryption context take less than 1 MiB. */
  private static final int PAGE_STREAMS_MAX = 32;

  /** A page ends with the stream that reaches this size, which limits the uncommitted data. */
  private static final long PAGE_BYTES = 64 << 20;

  /**
   * What the rows of objects and uploads have in common.
   *
   * @param onlyPart the number of an object's single part, which can be found without a seek
   */
  private record OwnerRow(
      String group,
      Map<String, String> headers,
      ObjectEncryption encryption,
      SealedKey sealedKey,
      OptionalInt onlyPart) {
    Extent decode(byte[] extentRow) {
      return ExtentCodec.decode(extentRow, Optional.of(sealedKey));
    }

    OwnerRow finished(NewStreams streams) {
      return new OwnerRow(
          group, PartKeys.without(headers), streams.encryption(), streams.sealedKey(), onlyPart);
    }

    OwnerRow unfinished(NewStreams streams) {
      var keyArn = streams.sealedKey().keyArn();
      return keyArn.equals(sealedKey.keyArn())
          ? this
          : new OwnerRow(group, PartKeys.with(headers, keyArn), encryption, sealedKey, onlyPart);
    }
  }

  private StreamDecisions() {}

  /** Returns the streams after a part number, or nothing if their owner does not exist. */
  static Optional<StreamPage> page(
      IndexView view, StreamOwner owner, int afterNumber, Optional<Integer> withoutData) {
    return find(view, owner).map(row -> page(view, owner.bucket(), row, afterNumber, withoutData));
  }

  private static StreamPage page(
      IndexView view, Bucket bucket, OwnerRow row, int afterNumber, Optional<Integer> withoutData) {
    int streamsMax =
        withoutData
            .map(limit -> Math.clamp(limit, 1, StreamPage.WITHOUT_DATA_MAX))
            .orElse(PAGE_STREAMS_MAX);
    long bytesMax = withoutData.isPresent() ? Long.MAX_VALUE : PAGE_BYTES;
    var extents = new ArrayList<Extent>();
    boolean last = true;
    if (afterNumber == 0 && row.onlyPart().isPresent()) {
      var stored = view.get(RowKeys.extent(bucket.id(), row.group(), row.onlyPart().getAsInt()));
      extents.add(
          row.decode(
              stored.orElseThrow(() -> new CorruptRowException("an object with missing extents"))));
    } else {
      var prefix = RowKeys.extents(bucket.id(), row.group());
      try (var cursor = view.cursor(prefix)) {
        cursor.seek(RowKeys.extent(bucket.id(), row.group(), afterNumber + 1));
        long bytes = 0;
        while (cursor.on(prefix) && extents.size() < streamsMax && bytes < bytesMax) {
          extents.add(
              row.decode(
                  withoutData.isPresent()
                      ? ExtentCodec.withoutInlineData(cursor.value())
                      : cursor.value()));
          bytes += extents.getLast().plainLength();
          cursor.next();
        }
        last = !cursor.on(prefix);
      }
    }
    if (withoutData.isPresent()) {
      extents.replaceAll(Extent::withoutInlineData);
    }
    boolean moving = !PartKeys.of(row.headers()).isEmpty();
    return new StreamPage(row.group(), row.encryption(), row.sealedKey(), moving, extents, last);
  }

  /**
   * Replaces streams, whose blobs become garbage, or only their keys. Fails with
   * ConditionalRequestConflict if the owner or one of these streams has been deleted, replaced or
   * rewrapped.
   *
   * @return whether the owner has the new encryption now. A part that a client has added meanwhile
   *     can prevent that
   */
  static Decision<Boolean> replace(
      IndexView view, StreamOwner owner, NewStreams streams, Instant now) {
    var bucket = owner.bucket();
    var before =
        find(view, owner)
            .filter(row -> row.group().equals(streams.group()))
            .orElseThrow(StreamDecisions::conflict);
    if (isStored(view, bucket, before, streams)) {
      // This is a retry, whose caller would delete the new blobs after a refusal.
      return Decision.unchanged(false);
    }
    if (!before.sealedKey().sameAs(streams.before())) {
      throw conflict();
    }
    boolean finished = streams.last() && mayFinish(view, bucket, before, streams);
    var after = finished ? before.finished(streams) : before.unfinished(streams);
    boolean seals = streams.replacements().stream().anyMatch(each -> each.seals().isPresent());
    var changes = store(view, owner, after, seals);
    for (var replacement : streams.replacements()) {
      var extent = replacement.extent();
      var key = RowKeys.extent(bucket.id(), before.group(), extent.partNumber());
      var stored = view.get(key).orElseThrow(StreamDecisions::conflict);
      var old = before.decode(stored);
      if (!old.streamId().equals(replacement.streamId())) {
        throw conflict();
      }
      if (old.plainLength() != extent.plainLength()) {
        throw new IllegalStateException("re-encryption would change the length of a stream");
      }
      if (replacement.keepsStream()) {
        // Repair may have given the stream another blob since the caller read it.
        var rewrapped = old.rewrapped(extent.sealedKey(), extent.wrappedKey());
        changes.put(key, ExtentCodec.encode(rewrapped, Optional.of(after.sealedKey())));
        continue;
      }
      GarbageDecisions.drop(changes, key, stored, now);
      var kept =
          replacement.seals().isPresent() && owner.uploadId().isEmpty()
              ? extent.withoutEtag()
              : extent;
      put(view, changes, owner, after, old, kept, checksum -> resealed(checksum, replacement));
    }
    return new Decision<>(changes, finished);
  }

  private static Optional<Checksum> resealed(Checksum old, NewStreams.Replacement replacement) {
    var open =
        old.isSealed()
            ? SealedChecksums.open(replacement.opens().orElseThrow(StreamDecisions::conflict), old)
            : Optional.of(old);
    return open.map(
        value -> replacement.seals().map(key -> SealedChecksums.seal(key, value)).orElse(value));
  }

  /**
   * Seals the checksums of streams, or drops their values. Fails with ConditionalRequestConflict if
   * the owner or one of the streams has been deleted or replaced.
   */
  static Decision<Void> seal(IndexView view, StreamOwner owner, List<StreamKey> streams) {
    var row = find(view, owner).orElseThrow(StreamDecisions::conflict);
    var changes = store(view, owner, row, /* sealed= */ true);
    for (var stream : streams) {
      var old =
          view.get(RowKeys.extent(owner.bucket().id(), row.group(), stream.partNumber()))
              .map(row::decode)
              .filter(extent -> extent.streamId().equals(stream.streamId()))
              .orElseThrow(StreamDecisions::conflict);
      var kept = owner.uploadId().isEmpty() ? old.withoutEtag() : old;
      put(view, changes, owner, row, old, kept, checksum -> Optional.of(sealed(checksum, stream)));
    }
    return BucketDecisions.done(changes);
  }

  private static Checksum sealed(Checksum checksum, StreamKey stream) {
    return stream
        .key()
        .map(key -> SealedChecksums.seal(key, checksum))
        .orElseGet(() -> checksum.isSealed() ? checksum : SealedChecksums.withoutValue(checksum));
  }

  /** Stores an extent in place of another, with all checksums of that one in a new form. */
  private static void put(
      IndexView view,
      RowChanges changes,
      StreamOwner owner,
      OwnerRow row,
      Extent old,
      Extent extent,
      Function<Checksum, Optional<Checksum>> change) {
    var bucketId = owner.bucket().id();
    changes.put(
        RowKeys.extent(bucketId, row.group(), extent.partNumber()),
        ExtentCodec.encode(
            extent.withChecksum(old.checksum().flatMap(change)), Optional.of(row.sealedKey())));
    if (owner.uploadId().isPresent()) {
      OtherChecksums.move(view, changes, bucketId, row.group(), old, extent, change);
    }
  }

  private static boolean isStored(IndexView view, Bucket bucket, OwnerRow row, NewStreams streams) {
    return streams.replacements().stream()
        .filter(replacement -> !replacement.keepsStream())
        .map(NewStreams.Replacement::extent)
        .anyMatch(
            extent ->
                view.get(RowKeys.extent(bucket.id(), row.group(), extent.partNumber()))
                    .filter(stored -> row.decode(stored).streamId().equals(extent.streamId()))
                    .isPresent());
  }

  private static boolean mayFinish(
      IndexView view, Bucket bucket, OwnerRow row, NewStreams streams) {
    var replaced = streams.replacements().stream().map(NewStreams.Replacement::streamId).toList();
    if (row.onlyPart().isPresent() && !replaced.isEmpty()) {
      return true;
    }
    var prefix = RowKeys.extents(bucket.id(), row.group());
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        var extent = row.decode(cursor.value());
        if (NewStreams.blocksChange(extent, row.sealedKey(), streams.sealedKey())
            && !replaced.contains(extent.streamId())) {
          return false;
        }
      }
    }
    return true;
  }

  private static Optional<OwnerRow> find(IndexView view, StreamOwner owner) {
    if (owner.uploadId().isPresent()) {
      var group = RowKeys.uploadGroup(owner.key(), owner.uploadId().get());
      return upload(view, owner)
          .map(
              found ->
                  new OwnerRow(
                      group,
                      found.upload().headers(),
                      found.upload().encryption(),
                      found.sealedKey(),
                      OptionalInt.empty()));
    }
    BucketDecisions.require(view, owner.bucket());
    var object =
        owner.versionId().isEmpty()
            ? ObjectDecisions.row(view, owner.bucket(), owner.key())
            : VersionDecisions.version(view, owner.bucket(), owner.key(), owner.versionId().get())
                .flatMap(VersionRow::object);
    return object
        .filter(row -> row.sealedKey().isPresent())
        .map(
            row ->
                new OwnerRow(
                    row.group(),
                    row.info().headers(),
                    row.info().encryption(),
                    row.sealedKey().orElseThrow(),
                    row.extents() == 1 ? OptionalInt.of(row.lastNumber()) : OptionalInt.empty()));
  }

  private static Optional<UploadRecord> upload(IndexView view, StreamOwner owner) {
    return UploadDecisions.find(view, owner.bucket(), owner.key(), owner.uploadId().orElseThrow());
  }

  /**
   * @param sealed whether a stream gets sealed checksums, so that an object's own value must go
   */
  private static RowChanges store(IndexView view, StreamOwner owner, OwnerRow row, boolean sealed) {
    if (owner.uploadId().isEmpty()) {
      return VersionDecisions.change(
              view,
              owner.bucket(),
              owner.key(),
              owner.versionId(),
              object ->
                  (sealed ? withoutChecksumValue(object) : object)
                      .withHeaders(row.headers())
                      .under(row.encryption(), row.sealedKey()))
          .changes();
    }
    var old = upload(view, owner).orElseThrow().upload();
    var changed =
        new Uploads.Upload(
            old.key(),
            old.uploadId(),
            old.initiated(),
            row.headers(),
            row.encryption(),
            old.etagRule(),
            old.checksumAlgorithm(),
            old.checksumType(),
            old.initiator());
    return new RowChanges()
        .put(
            RowKeys.upload(owner.bucket().id(), old.key(), old.uploadId()),
            UploadCodec.encode(new UploadRecord(changed, row.sealedKey())));
  }

  private static ObjectRow withoutChecksumValue(ObjectRow object) {
    var info = object.info();
    return object.withInfo(info.withChecksum(info.checksum().map(SealedChecksums::withoutValue)));
  }

  private static StoreException conflict() {
    return new StoreException(Failure.CONFLICT);
  }
}
