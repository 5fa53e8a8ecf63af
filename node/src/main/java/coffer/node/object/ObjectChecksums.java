package coffer.node.object;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumMath;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Requester;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The checksums of objects whose rows have no value, computed from those of their streams. */
@NullMarked
final class ObjectChecksums {
  private static final int APPENDED_MAX = 10_000;

  /** How far other nodes may have appended before all streams are read again. */
  private static final int CATCH_UP_MAX = 32;

  private final ChecksumKeys keys;

  /** By bucket id and key. Without it, each append would read all the streams before it. */
  private final Map<String, Appended> appended = new ConcurrentHashMap<>();

  /** The CRC of an object up to the end of a stream. */
  private record Appended(int partNumber, String streamId, Checksum checksum) {}

  ObjectChecksums(ChecksumKeys keys) {
    this.keys = keys;
  }

  /** See {@link coffer.store.object.Objects.Described#withChecksums}. */
  CompletionStage<ObjectInfo> within(
      Bucket bucket, ObjectRecord object, long from, long length, Requester requester) {
    if (!object.info().hasSealedChecksums()) {
      return CompletableFuture.completedFuture(object.info());
    }
    var covered = new ArrayList<Extent>();
    long start = 0;
    for (var extent : object.extents()) {
      if (start >= from && start + extent.plainLength() <= from + length) {
        covered.add(extent);
      }
      start += extent.plainLength();
    }
    return ChecksumKeys.compute(
        covered.size(), () -> with(object, keys.opened(bucket, covered, requester)));
  }

  private static ObjectInfo with(ObjectRecord object, List<Extent> opened) {
    var info = object.info();
    var byNumber = new HashMap<Integer, ObjectInfo.PartInfo>();
    for (var part : opened) {
      byNumber.put(
          part.partNumber(),
          new ObjectInfo.PartInfo(part.partNumber(), part.plainLength(), part.checksum()));
    }
    return info.withChecksums(
        opened.size() == object.extents().size()
            ? info.checksum().flatMap(kind -> ofAll(kind, opened))
            : info.checksum(),
        info.parts().stream().map(part -> byNumber.getOrDefault(part.number(), part)).toList());
  }

  private static Optional<Checksum> ofAll(Checksum kind, List<Extent> opened) {
    return SealedChecksums.ofAll(kind.algorithm(), kind.type(), opened);
  }

  /**
   * The checksum of an object up to the stream that has just been appended. Empty if the object has
   * been replaced or renamed since.
   *
   * @param kind the checksum in the object's row
   */
  CompletionStage<Optional<Checksum>> afterAppend(
      ObjectIndex index, StreamOwner owner, Checksum kind, String streamId, Requester requester) {
    var listing = new StreamListing(index, owner);
    var name = owner.bucket().id() + owner.key();
    var known = appended.get(name);
    CompletionStage<Optional<Appended>> caughtUp =
        known == null || kind.type() == Checksum.Type.COMPOSITE
            ? CompletableFuture.completedFuture(Optional.empty())
            : listing
                .after(known.partNumber() - 1, CATCH_UP_MAX)
                .thenApply(page -> catchUp(owner.bucket(), known, upTo(page, streamId), requester));
    return caughtUp
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedFuture(found)
                    : listing
                        .all()
                        .thenCompose(
                            page -> sum(owner.bucket(), kind, upTo(page, streamId), requester)))
        .thenApply(
            found -> {
              if (appended.size() >= APPENDED_MAX) {
                appended.clear();
              }
              found.ifPresent(latest -> appended.put(name, latest));
              return found.map(Appended::checksum);
            });
  }

  /** Empty if the page lacks the stream. */
  private static List<Extent> upTo(Optional<StreamPage> page, String streamId) {
    var extents = page.map(StreamPage::extents).orElse(List.of());
    return extents.subList(
        0, extents.stream().map(Extent::streamId).toList().indexOf(streamId) + 1);
  }

  private Optional<Appended> catchUp(
      Bucket bucket, Appended known, List<Extent> streams, Requester requester) {
    if (streams.isEmpty() || !streams.getFirst().streamId().equals(known.streamId())) {
      return Optional.empty();
    }
    var whole = known.checksum();
    for (var added : keys.opened(bucket, streams.subList(1, streams.size()), requester)) {
      if (added.checksum().isEmpty()) {
        return Optional.empty();
      }
      var more = added.checksum().get().value();
      whole =
          whole.withValue(
              ChecksumMath.combine(whole.algorithm(), whole.value(), more, added.plainLength()));
    }
    return Optional.of(endingWith(streams, whole));
  }

  private CompletionStage<Optional<Appended>> sum(
      Bucket bucket, Checksum kind, List<Extent> streams, Requester requester) {
    return ChecksumKeys.compute(
        streams.size(),
        () ->
            ofAll(kind, keys.opened(bucket, streams, requester))
                .map(whole -> endingWith(streams, whole)));
  }

  private static Appended endingWith(List<Extent> streams, Checksum whole) {
    return new Appended(streams.getLast().partNumber(), streams.getLast().streamId(), whole);
  }
}
