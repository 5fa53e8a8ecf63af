package coffer.node.object;

import coffer.cache.Caches;
import coffer.node.index.record.Extent;
import coffer.node.object.extent.ObjectExtents;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumOfParts;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Requester;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The checksums of objects whose rows have no value, computed from those of their streams. */
@NullMarked
final class ObjectChecksums {
  /** With the state of the largest hash. */
  private static final int SUM_BYTES = 1024;

  private final ChecksumKeys keys;

  /** By bucket id and key. Without it, each append would read all the streams before it. */
  private final Cache<String, Sum> known =
      Caches.<String, Sum>ofHeap(128, (name, _) -> SUM_BYTES + 2L * name.length()).build();

  /** The checksum of an object up to the end of a stream. */
  private record Sum(ChecksumOfParts parts, String lastStream) {}

  ObjectChecksums(ChecksumKeys keys) {
    this.keys = keys;
  }

  /** See {@link coffer.store.object.Objects.Described#openChecksum}. */
  CompletionStage<Optional<Checksum>> of(Bucket bucket, ObjectExtents object, Requester requester) {
    var kind = object.info().checksum();
    return kind.filter(Checksum::isSealed).isEmpty()
        ? CompletableFuture.completedFuture(kind)
        : new Summing(bucket, object, kind.get(), requester).upTo(object.count());
  }

  /**
   * The checksum of an object up to the stream that has just been appended. Empty if the object has
   * been replaced since.
   *
   * @param appended as the append has left it
   */
  CompletionStage<Optional<Checksum>> afterAppend(
      Bucket bucket, ObjectExtents object, ObjectInfo appended, Extent added, Requester requester) {
    var summing = new Summing(bucket, object, appended.checksum().orElseThrow(), requester);
    return object
        .withByte(Math.min(appended.size(), object.info().size()) - 1)
        .thenCompose(
            last ->
                last.extent().streamId().equals(added.streamId())
                    ? summing.upTo(last.index() + 1)
                    : CompletableFuture.completedFuture(Optional.empty()));
  }

  /** One computation, which goes on from what is known if that is still the start of the object. */
  private final class Summing {
    private final Bucket bucket;
    private final ObjectExtents object;
    private final Checksum kind;
    private final Requester requester;
    private final String name;

    /** Null once a stream has no checksum of this kind. */
    private @Nullable Sum sum;

    Summing(Bucket bucket, ObjectExtents object, Checksum kind, Requester requester) {
      this.bucket = bucket;
      this.object = object;
      this.kind = kind;
      this.requester = requester;
      name = bucket.id() + kind.algorithm() + kind.type() + "/" + object.info().key();
    }

    CompletionStage<Optional<Checksum>> upTo(int count) {
      return start(count)
          .thenCompose(
              start -> {
                sum = start;
                return object.forEachPage(
                    start.parts().count(),
                    count,
                    page -> keys.opened(bucket, page, requester).forEach(this::add));
              })
          .thenApply(_ -> Optional.ofNullable(sum).filter(_ -> count > 0).map(this::remembered));
    }

    /** Opens the last known stream again, so that nobody gets a checksum whose key is gone. */
    private CompletionStage<Sum> start(int count) {
      var none = new Sum(ChecksumOfParts.of(kind.algorithm(), kind.type()), "");
      var cached = known.getIfPresent(name);
      if (cached == null || cached.parts().count() > count) {
        return CompletableFuture.completedFuture(none);
      }
      return object
          .map(
              cached.parts().count() - 1,
              cached.parts().count(),
              page -> keys.opened(bucket, page, requester))
          .thenApply(List::getFirst)
          .thenApply(
              last ->
                  last.streamId().equals(cached.lastStream()) && last.checksum().isPresent()
                      ? cached
                      : none);
    }

    private void add(Extent stream) {
      var before = sum;
      var own = stream.checksum().filter(checksum -> checksum.algorithm() == kind.algorithm());
      sum =
          before == null || own.isEmpty()
              ? null
              : new Sum(
                  before.parts().plus(own.get().value(), stream.plainLength()), stream.streamId());
    }

    private Checksum remembered(Sum whole) {
      if (whole.parts().count() > 1) {
        known.put(name, whole);
      }
      return whole.parts().checksum();
    }
  }
}
