package coffer.node.index.decision;

import coffer.kms.envelope.ChecksumKey;
import coffer.node.index.record.Completion;
import coffer.node.index.record.CompletionKeys;
import coffer.node.index.record.Conditions;
import coffer.node.index.record.Extent;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.SealedCompletion;
import coffer.node.index.record.UploadRecord;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.Hashes;
import coffer.store.object.CompletionDigest;
import coffer.store.object.ObjectInfo;
import coffer.store.object.PartChecksums;
import coffer.store.object.Uploads;
import coffer.store.object.Uploads.Complete;
import coffer.store.object.Uploads.ListedPart;
import coffer.store.object.WholeChecksum;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The decision of CompleteMultipartUpload: checks the listed parts and assembles the object. The
 * parts' rows become the object's extents without being moved; parts not listed become garbage. The
 * result is kept for a while, so that a retry gets the same answer.
 *
 * <p>Rows of results: expiry, the object's row, the two texts of the {@link CompletionDigest}.
 * Earlier releases neither write nor read those.
 */
final class CompleteDecision {
  /** Least size of all parts but the last (API page of CompleteMultipartUpload). */
  static final long PART_BYTES_MIN = 5L << 20;

  /** The largest object of one multipart upload: 5 TiB. */
  static final long OBJECT_BYTES_MAX = 5L << 40;

  private CompleteDecision() {}

  static Decision<Completion> complete(
      IndexView view,
      Complete complete,
      Optional<CompletionKeys> keys,
      String opaqueEtag,
      Instant modified,
      Instant now) {
    var bucket = complete.bucket();
    var key = complete.upload().key();
    var uploadId = complete.upload().uploadId();
    var found = UploadDecisions.find(view, bucket, key, uploadId);
    if (found.isEmpty()) {
      return Decision.unchanged(repeated(view, complete));
    }
    var upload = found.get();
    checkOrder(complete);
    var group = RowKeys.uploadGroup(key, uploadId);
    var listed = listedParts(view, complete, upload, keys);
    boolean sealed = listed.stream().anyMatch(StoredPart::sealed);
    var sealing = keys.filter(given -> sealed && given.under().sameAs(upload.sealedKey()));
    var parts = listed.stream().map(StoredPart::extent).toList();
    var checksums = listed.stream().map(StoredPart::checksums).toList();
    var algorithm = upload.upload().checksumAlgorithm();
    checkSizes(complete, parts);
    var target = ObjectDecisions.row(view, bucket, key);
    Conditions.checkWrite(complete.condition(), target.map(ObjectRow::info));
    UploadConflicts.check(complete.condition(), upload.upload(), target);
    var info = info(upload.upload(), parts, opaqueEtag, modified);
    var digest = CompletionDigest.of(complete);
    if (sealed
        && !digest.checksums().isEmpty()
        && (sealing.isEmpty() || parts.stream().anyMatch(Extent::hasSealedChecksum))) {
      throw lacksKeys();
    }
    complete
        .checksum()
        .ifPresent(given -> WholeChecksum.require(given, algorithm, info.checksum(), checksums));
    var row =
        new ObjectRow(
            sealed ? info.withChecksum(info.checksum().map(SealedChecksums::withoutValue)) : info,
            group,
            parts.size(),
            parts.getLast().partNumber(),
            true,
            Optional.of(upload.sealedKey()),
            Optional.empty());
    var changes = new RowChanges();
    var placed =
        ObjectDecisions.place(view, changes, bucket, target, row, complete.condition(), now);
    dropUnlisted(changes, view, complete, group, now);
    OtherChecksums.drop(view, changes, bucket.id(), group);
    var remembered =
        sealing
            .map(
                given ->
                    placed
                        .info()
                        .withChecksum(
                            info.checksum().map(whole -> SealedChecksums.seal(given.own(), whole))))
            .map(placed::withInfo)
            .orElse(placed);
    var ofRequest =
        sealing
            .filter(_ -> !digest.checksums().isEmpty())
            .map(
                given ->
                    SealedChecksums.seal(given.own(), SealedCompletion.NAME, digest.checksums()))
            .orElse(digest.checksums());
    changes.delete(RowKeys.upload(bucket.id(), key, uploadId));
    GarbageDecisions.putUntil(
        changes,
        now.plus(GarbageDecisions.REMEMBERED),
        RowKeys.completed(bucket.id(), key, uploadId),
        GarbageDecisions.expiring(now.plus(GarbageDecisions.REMEMBERED))
            .bytes(remembered.encode())
            .string(digest.parts())
            .string(ofRequest)
            .toBytes());
    return new Decision<>(changes, result(remembered, ofRequest));
  }

  private static Completion result(ObjectRow remembered, String ofRequest) {
    var info = remembered.info();
    boolean sealed = info.hasSealedChecksums() || ofRequest.startsWith(Checksum.SEALED);
    return new Completion(
        info,
        remembered
            .sealedKey()
            .filter(_ -> sealed)
            .map(under -> new SealedCompletion(under, ofRequest)));
  }

  /** The parts were sealed or encrypted anew after the caller had read them. */
  private static StoreException lacksKeys() {
    return new StoreException(
        Failure.UNAVAILABLE, "The keys of the upload have just changed. Try again.");
  }

  private static Completion repeated(IndexView view, Complete complete) {
    var key = complete.upload().key();
    var row =
        view.get(RowKeys.completed(complete.bucket().id(), key, complete.upload().uploadId()))
            .orElseThrow(() -> new StoreException(Failure.NO_SUCH_UPLOAD));
    var reader = GarbageDecisions.readExpiring(row);
    var made = ObjectRow.decode(key, reader.bytes());
    var digest =
        reader.hasMore()
            ? Optional.of(new CompletionDigest(reader.string(), reader.string()))
            : Optional.<CompletionDigest>empty();
    boolean same =
        digest
            .map(first -> mayRepeat(complete, first))
            .orElseGet(() -> listsExtents(view, complete, made));
    if (!same || complete.size().orElse(made.info().size()) != made.info().size()) {
      throw CompletionDigest.notRepeated();
    }
    return result(made, digest.map(CompletionDigest::checksums).orElse(""));
  }

  /** Sealed checksums are compared by the caller, see {@link SealedCompletion}. */
  private static boolean mayRepeat(Complete complete, CompletionDigest first) {
    return first.checksums().startsWith(Checksum.SEALED)
        ? first.parts().equals(CompletionDigest.of(complete).parts())
        : first.isRepeatedBy(complete);
  }

  /**
   * Compares a completion with an object that an earlier release has completed, while it exists.
   */
  private static boolean listsExtents(IndexView view, Complete complete, ObjectRow made) {
    var checksums = new ArrayList<PartChecksums>();
    int before = 0;
    for (var listed : complete.parts()) {
      var part =
          view.get(RowKeys.extent(complete.bucket().id(), made.group(), listed.number()))
              .map(row -> ExtentCodec.decode(row, made.sealedKey()))
              .filter(extent -> matches(listed, extent, ownChecksum(extent), Optional.empty()));
      if (part.isEmpty() || listed.number() <= before) {
        return false;
      }
      checksums.add(ownChecksum(part.get()));
      before = listed.number();
    }
    if (checksums.size() != made.extents() || before != made.lastNumber()) {
      return false;
    }
    complete
        .checksum()
        .ifPresent(
            given ->
                WholeChecksum.require(given, Optional.empty(), made.info().checksum(), checksums));
    return true;
  }

  private static void checkOrder(Complete complete) {
    if (complete.parts().isEmpty()) {
      throw new StoreException(Failure.MALFORMED_DOCUMENT);
    }
    var before = 0;
    for (var part : complete.parts()) {
      if (part.number() <= before || (complete.consecutive() && part.number() != before + 1)) {
        throw new StoreException(Failure.INVALID_PART_ORDER);
      }
      before = part.number();
    }
  }

  /**
   * A part, whose checksums are open if the call has their key.
   *
   * @param sealed whether they are stored sealed
   */
  private record StoredPart(Extent extent, PartChecksums checksums, boolean sealed) {
    StoredPart opened(ChecksumKey key) {
      var own = extent.checksum().flatMap(sum -> SealedChecksums.open(key, sum));
      var others =
          checksums.others().stream().flatMap(sum -> SealedChecksums.open(key, sum).stream());
      return new StoredPart(
          extent.withChecksum(own),
          new PartChecksums(checksums.size(), own, others.toList()),
          sealed);
    }
  }

  private static List<StoredPart> listedParts(
      IndexView view, Complete complete, UploadRecord upload, Optional<CompletionKeys> keys) {
    var bucketId = complete.bucket().id();
    var uploadId = upload.upload().uploadId();
    var group = RowKeys.uploadGroup(upload.upload().key(), uploadId);
    var algorithm = upload.upload().checksumAlgorithm();
    var parts = new ArrayList<StoredPart>(complete.parts().size());
    for (var listed : complete.parts()) {
      var part =
          view.get(RowKeys.extent(bucketId, group, listed.number()))
              .map(row -> UploadDecisions.decodePart(upload, row))
              .orElseThrow(() -> invalidPart(listed, uploadId));
      var known =
          algorithm.isPresent()
              ? ownChecksum(part)
              : OtherChecksums.of(view, bucketId, group, part);
      var stored = new StoredPart(part, known, part.hasSealedChecksum());
      var opened =
          keys.map(given -> given.parts().get(part.streamId())).map(stored::opened).orElse(stored);
      if (opened.extent().hasSealedChecksum()
          && listed.checksum().isPresent()
          && listed.bareEtag().equals(part.etag())) {
        throw lacksKeys();
      }
      if (!matches(listed, part, opened.checksums(), algorithm)) {
        throw invalidPart(listed, uploadId);
      }
      parts.add(opened);
    }
    return parts;
  }

  private static PartChecksums ownChecksum(Extent part) {
    return new PartChecksums(part.plainLength(), part.checksum(), List.of());
  }

  private static boolean matches(
      ListedPart listed, Extent part, PartChecksums known, Optional<ChecksumAlgorithm> ofUpload) {
    return listed.bareEtag().equals(part.etag())
        && listed.checksum().stream().allMatch(sent -> known.match(sent, ofUpload));
  }

  private static StoreException invalidPart(ListedPart listed, String uploadId) {
    return new StoreException(
        Failure.INVALID_PART,
        Failure.INVALID_PART.message(),
        Map.of(
            "ETag",
            listed.bareEtag(),
            "PartNumber",
            String.valueOf(listed.number()),
            "UploadId",
            uploadId));
  }

  private static void checkSizes(Complete complete, List<Extent> parts) {
    var size = 0L;
    for (var part : parts) {
      size += part.plainLength();
      if (part != parts.getLast() && part.plainLength() < PART_BYTES_MIN) {
        throw new StoreException(
            Failure.PART_TOO_SMALL,
            Failure.PART_TOO_SMALL.message(),
            Map.of(
                "ProposedSize", String.valueOf(part.plainLength()),
                "MinSizeAllowed", String.valueOf(PART_BYTES_MIN),
                "PartNumber", String.valueOf(part.partNumber()),
                "ETag", part.etag()));
      }
    }
    if (size > OBJECT_BYTES_MAX) {
      throw new StoreException(Failure.OBJECT_TOO_LARGE);
    }
    if (complete.size().isPresent() && complete.size().getAsLong() != size) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "The provided 'x-amz-mp-object-size' header value %d does not match what was computed: %d"
              .formatted(complete.size().getAsLong(), size));
    }
  }

  private static ObjectInfo info(
      Uploads.Upload upload, List<Extent> parts, String opaqueEtag, Instant now) {
    var etag =
        switch (upload.etagRule()) {
          case OPAQUE -> opaqueEtag;
          case MD5 -> md5OfMd5s(parts);
        };
    return new ObjectInfo(
        upload.key(),
        parts.stream().mapToLong(Extent::plainLength).sum(),
        etag,
        now,
        UploadConflicts.objectHeaders(upload),
        upload.encryption(),
        checksum(upload, parts),
        List.of());
  }

  private static Optional<Checksum> checksum(Uploads.Upload upload, List<Extent> parts) {
    var algorithm = upload.checksumAlgorithm().orElseGet(() -> commonAlgorithm(parts));
    var type =
        upload.checksumAlgorithm().isEmpty()
            ? Checksum.Type.FULL_OBJECT
            : upload.checksumType().orElseGet(() -> usualType(algorithm));
    return type == Checksum.Type.COMPOSITE || algorithm.isCombinable()
        ? SealedChecksums.ofAll(algorithm, type, parts)
        : Optional.empty();
  }

  /**
   * For an upload without an algorithm: CRC64NVME. Earlier releases stored such parts with the
   * client's checksums, which are used if they can be combined.
   */
  private static ChecksumAlgorithm commonAlgorithm(List<Extent> parts) {
    return parts
        .getFirst()
        .checksum()
        .map(Checksum::algorithm)
        .filter(ChecksumAlgorithm::isCombinable)
        .orElse(ChecksumAlgorithm.CRC64NVME);
  }

  private static Checksum.Type usualType(ChecksumAlgorithm algorithm) {
    return algorithm == ChecksumAlgorithm.CRC64NVME
        ? Checksum.Type.FULL_OBJECT
        : Checksum.Type.COMPOSITE;
  }

  private static String md5OfMd5s(List<Extent> parts) {
    var digest = Hashes.md5();
    for (var part : parts) {
      digest.update(HexFormat.of().parseHex(part.etag()));
    }
    return HexFormat.of().formatHex(digest.digest()) + "-" + parts.size();
  }

  private static void dropUnlisted(
      RowChanges changes, IndexView view, Complete complete, String group, Instant now) {
    var listed = new HashSet<Integer>();
    complete.parts().forEach(part -> listed.add(part.number()));
    var prefix = RowKeys.extents(complete.bucket().id(), group);
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        if (!listed.contains(RowKeys.extentNumber(cursor.key()))) {
          GarbageDecisions.drop(changes, cursor.key(), cursor.value(), now);
        }
      }
    }
  }
}
