package coffer.node.object;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.DataKeys;
import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.SealedKey;
import coffer.kms.envelope.TamperedException;
import coffer.node.index.record.Extent;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.StreamOrigin;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Requester;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The keys of sealed checksums. Deriving one is no KMS call and needs no permission, so the callers
 * decide who may see a checksum. Methods fail with KmsException if a KMS key is gone, and with
 * InvalidRequest without the right key of SSE-C.
 *
 * @param levelReached whether all nodes read sealed checksums; it must not block
 */
@NullMarked
record ChecksumKeys(DataKeys keys, BooleanSupplier levelReached) {
  /** The work on more streams would hold up other requests, and goes to another thread. */
  private static final int AT_ONCE_MAX = 64;

  /** The key of SSE-S3 lasts as long as the root key, under which all rows are encrypted. */
  boolean seals(SealedKey under) {
    return under.purpose() != SealedKey.Purpose.STORE && levelReached.getAsBoolean();
  }

  ChecksumKey of(Bucket bucket, Extent stream, Requester requester) {
    return of(bucket, List.of(stream), requester).getFirst();
  }

  /** Returns the keys in the order of the streams. */
  List<ChecksumKey> of(Bucket bucket, List<Extent> streams, Requester requester) {
    var all = new ArrayList<ChecksumKey>(streams.size());
    while (all.size() < streams.size()) {
      var under = streams.get(all.size()).sealedKey();
      var sources =
          streams.subList(all.size(), streams.size()).stream()
              .takeWhile(stream -> stream.sealedKey().sameAs(under))
              .map(stream -> source(bucket, stream))
              .toList();
      try {
        all.addAll(derive(under, sources, requester));
      } catch (TamperedException tampered) {
        throw StreamReader.damaged(streams.get(all.size()), tampered);
      }
    }
    return all;
  }

  ChecksumKey ofCompletion(Bucket bucket, String uploadId, SealedKey under, Requester requester) {
    var source = ChecksumKey.Source.ofCompletion(bucket.id(), uploadId);
    return derive(under, List.of(source), requester).getFirst();
  }

  private static ChecksumKey.Source source(Bucket bucket, Extent stream) {
    return new ChecksumKey.Source(
        stream.wrappedKey(),
        new KeyBinding(StreamOrigin.bucketId(stream, bucket.id()), stream.streamId()));
  }

  private List<ChecksumKey> derive(
      SealedKey under, List<ChecksumKey.Source> sources, Requester requester) {
    if (under.purpose() != SealedKey.Purpose.CUSTOMER_KEY) {
      return keys.checksumKeys(under, sources, requester.principal());
    }
    if (lacksCustomerKey(under, requester)) {
      throw new StoreException(Failure.INVALID_REQUEST);
    }
    return requester.customerKey().orElseThrow().checksumKeys(under, sources);
  }

  /** Whether the sealed key is one of SSE-C that the requester does not have. */
  static boolean lacksCustomerKey(SealedKey under, Requester requester) {
    return under.purpose() == SealedKey.Purpose.CUSTOMER_KEY
        && requester.customerKey().filter(key -> key.matches(under)).isEmpty();
  }

  /** Returns the streams with open checksums. A dropped one is absent. */
  List<Extent> opened(Bucket bucket, List<Extent> streams, Requester requester) {
    var sealed = streams.stream().filter(Extent::hasSealedChecksum).toList();
    var next = of(bucket, sealed, requester).iterator();
    var opened = new ArrayList<Extent>(streams.size());
    for (var stream : streams) {
      opened.add(
          stream.hasSealedChecksum()
              ? stream.withChecksum(
                  SealedChecksums.open(next.next(), stream.checksum().orElseThrow()))
              : stream);
    }
    return opened;
  }

  /** Runs work whose time grows with a number of streams. */
  static <T> CompletionStage<T> compute(int streams, Supplier<T> work) {
    return streams <= AT_ONCE_MAX
        ? CompletableFuture.completedFuture(work).thenApply(Supplier::get)
        : Span.begin(Step.KMS).until(RequestScope.keep(CompletableFuture.supplyAsync(work)));
  }
}
