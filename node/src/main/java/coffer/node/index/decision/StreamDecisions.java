package coffer.node.index.decision;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.record.Extent;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.node.index.record.UploadRecord;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.UploadCodec;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.PartKeys;
import coffer.store.object.Uploads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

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
  static Optional<StreamPage> page(IndexView view, StreamOwner owner, int afterNumber) {
    return find(view, owner).map(row -> page(view, owner.bucket(), row, afterNumber));
  }

  private static StreamPage page(IndexView view, Bucket bucket, OwnerRow row, int afterNumber) {
    var extents = new ArrayList<Extent>();
    boolean last = true;
    if (afterNumber == 0 && row.onlyPart().isPresent()) {
      var stored = view.get(RowKeys.extent(bucket.id(), row.group(), row.onlyPart().getAsInt()));
      extents.add(
          row.decode(
              stored.orElseThrow(() -> new CorruptRowException("an object with missing extents"))));
    } else {
      var prefix = RowKeys.extents(bucket.id(), row.group());
      try (var cursor = view.cursor()) {
        cursor.seek(RowKeys.extent(bucket.id(), row.group(), afterNumber + 1));
        long bytes = 0;
        while (cursor.on(prefix) && extents.size() < PAGE_STREAMS_MAX && bytes < PAGE_BYTES) {
          extents.add(row.decode(cursor.value()));
          bytes += extents.getLast().plainLength();
          cursor.next();
        }
        last = !cursor.on(prefix);
      }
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
    var changes = store(view, owner, after);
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
      changes.put(key, ExtentCodec.encode(extent, Optional.of(after.sealedKey())));
      if (owner.uploadId().isPresent()) {
        OtherChecksums.move(view, changes, bucket.id(), before.group(), old, extent);
      }
    }
    return new Decision<>(changes, finished);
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
    try (var cursor = view.cursor()) {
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

  private static RowChanges store(IndexView view, StreamOwner owner, OwnerRow row) {
    if (owner.uploadId().isEmpty()) {
      return VersionDecisions.change(
              view,
              owner.bucket(),
              owner.key(),
              owner.versionId(),
              object -> object.withHeaders(row.headers()).under(row.encryption(), row.sealedKey()))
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

  private static StoreException conflict() {
    return new StoreException(Failure.CONFLICT);
  }
}
