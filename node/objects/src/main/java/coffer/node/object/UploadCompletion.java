package coffer.node.object;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import coffer.kms.key.KmsException;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Completion;
import coffer.node.index.record.CompletionKeys;
import coffer.node.index.record.Extent;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.SealedCompletion;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.store.checksum.Checksum;
import coffer.store.encryption.PartKeys;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.CompletionDigest;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * One request to complete an upload. If the checksums of the parts are sealed, the leader gets
 * their keys with the call, and its answer is opened here.
 */
@NullMarked
record UploadCompletion(
    ObjectIndex index, StoredStreams streams, Uploads.Complete complete, Requester requester) {

  CompletionStage<ObjectInfo> run() {
    // Without the number of parts, clients take the ETag for the MD5 of the content.
    var opaqueEtag = streams.ids().next() + "-" + complete.parts().size();
    return keys()
        .thenCompose(
            keys -> index.completeUpload(complete, opaqueEtag, streams.clock().instant(), keys))
        .thenCompose(this::opened);
  }

  private CompletionStage<Optional<CompletionKeys>> keys() {
    var upload = complete.upload();
    boolean storeKeyOnly =
        upload.encryption().algorithm() == SseAlgorithm.AES256
            && PartKeys.of(upload.headers()).isEmpty();
    if (storeKeyOnly || !streams.checksumKeys().levelReached().getAsBoolean()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return new StreamListing(
            index, StreamOwner.upload(complete.bucket(), upload.key(), upload.uploadId()))
        .all()
        .thenCompose(
            found ->
                ChecksumKeys.compute(
                    found.map(page -> page.extents().size()).orElse(0),
                    () -> found.flatMap(this::keys)));
  }

  /** Empty if a KMS key is gone: the leader then refuses the completion with the right error. */
  private Optional<CompletionKeys> keys(StreamPage page) {
    var sealed = page.extents().stream().filter(Extent::hasSealedChecksum).toList();
    var own = sealed.isEmpty() ? Optional.<ChecksumKey>empty() : ownKey(page.sealedKey());
    if (own.isEmpty()) {
      return Optional.empty();
    }
    var parts = new HashMap<String, ChecksumKey>();
    try {
      var next = streams.checksumKeys().of(complete.bucket(), sealed, requester).iterator();
      sealed.forEach(part -> parts.put(part.streamId(), next.next()));
    } catch (KmsException gone) {
      return Optional.empty();
    }
    return Optional.of(new CompletionKeys(parts, own.get(), page.sealedKey()));
  }

  private Optional<ChecksumKey> ownKey(SealedKey under) {
    if (ChecksumKeys.lacksCustomerKey(under, requester)) {
      return Optional.empty();
    }
    try {
      var uploadId = complete.upload().uploadId();
      return Optional.of(
          streams.checksumKeys().ofCompletion(complete.bucket(), uploadId, under, requester));
    } catch (KmsException gone) {
      return Optional.empty();
    }
  }

  private CompletionStage<ObjectInfo> opened(Completion made) {
    var info = made.info();
    if (made.sealed().isEmpty()) {
      return CompletableFuture.completedFuture(info);
    }
    var key = ownKey(made.sealed().get().under());
    requireSameChecksums(made.sealed().get(), key);
    var opened = key.flatMap(own -> info.checksum().flatMap(sum -> SealedChecksums.open(own, sum)));
    return opened.isEmpty() && key.isPresent() && info.checksum().isPresent()
        ? fromStreams(info).thenApply(info::withChecksum)
        : CompletableFuture.completedFuture(info.withChecksum(opened));
  }

  private void requireSameChecksums(SealedCompletion first, Optional<ChecksumKey> key) {
    var given = CompletionDigest.of(complete).checksums();
    var stored =
        key.map(own -> SealedChecksums.open(own, SealedCompletion.NAME, first.checksums()));
    if (!given.isEmpty() && !stored.equals(Optional.of(given))) {
      throw CompletionDigest.notRepeated();
    }
  }

  /** For an object that was completed without its key. A failure here must not deny its commit. */
  private CompletionStage<Optional<Checksum>> fromStreams(ObjectInfo info) {
    var bucket = complete.bucket();
    return streams
        .find(index, bucket, info.key(), info.versionId())
        .thenApply(
            found -> found.filter(object -> object.info().etag().equals(info.etag())).orElseThrow())
        .thenCompose(object -> streams.checksums().of(bucket, object, requester))
        .exceptionally(_ -> Optional.empty());
  }
}
