package coffer.node.object;

import coffer.node.index.record.Extent;
import coffer.node.object.extent.ObjectExtents;
import coffer.node.object.extent.PlacedExtent;
import coffer.stage.StageFailure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.PlacedPart;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import coffer.store.object.TransferPace;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An object version that can be read even if it is deleted meanwhile. The grace period of garbage
 * covers the start of a read, and so all of a small one. A streamed read then holds its blobs.
 */
final class PinnedVersion implements Objects.Handle {
  private final StoredStreams streams;
  private final Bucket bucket;
  private final ObjectExtents extents;
  private final ObjectInfo info;
  private volatile @Nullable StoreException expired;

  PinnedVersion(StoredStreams streams, Bucket bucket, ObjectExtents extents, ObjectInfo info) {
    this.streams = streams;
    this.bucket = bucket;
    this.extents = extents;
    this.info = info;
  }

  @Override
  public ObjectInfo info() {
    return info;
  }

  @Override
  public int partCount() {
    return extents.isPaged() ? extents.count() : info.parts().size();
  }

  @Override
  public CompletionStage<PlacedPart> part(int index) {
    return extents.withIndex(index).thenApply(PinnedVersion::placed);
  }

  @Override
  public CompletionStage<PlacedPart> partAt(long offset) {
    return extents.withByte(offset).thenApply(PinnedVersion::placed);
  }

  private static PlacedPart placed(PlacedExtent found) {
    return new PlacedPart(found.start(), found.extent().asPart());
  }

  @Override
  public CompletionStage<List<PartInfo>> parts(int afterNumber, int limit) {
    return parts(afterNumber, limit, UnaryOperator.identity());
  }

  @Override
  public CompletionStage<List<PartInfo>> openParts(
      int afterNumber, int limit, Requester requester) {
    return orErrorOfRead(
        parts(afterNumber, limit, page -> streams.checksumKeys().opened(bucket, page, requester)),
        requester);
  }

  private CompletionStage<List<PartInfo>> parts(
      int afterNumber, int limit, UnaryOperator<List<Extent>> opening) {
    int from = extents.indexAfter(afterNumber);
    int to = (int) Math.min(partCount(), (long) from + limit);
    return extents.map(from, to, page -> opening.apply(page).stream().map(Extent::asPart).toList());
  }

  @Override
  public CompletionStage<Objects.Handle> withParts() {
    return parts(0, Integer.MAX_VALUE)
        .thenApply(
            all ->
                new PinnedVersion(
                    streams, bucket, extents, info.withChecksums(info.checksum(), all)));
  }

  @Override
  public CompletionStage<Optional<Checksum>> openChecksum(Requester requester) {
    return orErrorOfRead(streams.checksums().of(bucket, extents, requester), requester);
  }

  /** If the key is gone, the client gets the error of a read, which checks its rights first. */
  private <T> CompletionStage<T> orErrorOfRead(CompletionStage<T> opened, Requester requester) {
    return opened.exceptionallyCompose(
        failure ->
            streams
                .ciphers()
                .open(bucket, extents.last(), requester)
                .thenCompose(_ -> CompletableFuture.failedStage(StageFailure.cause(failure))));
  }

  @Override
  public CompletionStage<Plaintext> read(long from, long length, Requester requester) {
    return read(from, length, requester, TransferPace.FAST);
  }

  @Override
  public CompletionStage<Plaintext> read(
      long from, long length, Requester requester, TransferPace pace) {
    java.util.Objects.checkFromIndexSize(from, /* size= */ length, /* length= */ info.size());
    var failure = expired;
    if (failure != null) {
      return CompletableFuture.failedStage(failure);
    }
    var range = new HeldRange(extents, from, length);
    return streams
        .reader()
        .read(bucket, range, length, requester, pace)
        .thenApply(
            plaintext -> {
              if (plaintext instanceof Plaintext.Streamed(var bytes)) {
                var hold = streams.holds().open(List.of());
                range.holdBy(hold);
                return new Plaintext.Streamed(hold.during(bytes));
              }
              return plaintext;
            });
  }

  @Override
  public <T> T whileHeld(Supplier<T> reads) {
    try (var hold = streams.holds().hold(List.of(), why -> expired = why)) {
      var all = new HeldRange(extents, 0, info.size());
      all.holdBy(hold);
      // The grace period covers this search, and if it fails, a renewal repeats it.
      var _ = all.holdAll();
      return reads.get();
    }
  }
}
