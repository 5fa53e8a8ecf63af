package coffer.node.replication;

import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.replication.Revision;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** The versions of a bucket of this store. All calls block. */
record LocalBucket(Bucket bucket, Objects objects) {
  private static final int FIRST_PAGE = 8;
  private static final int PAGE = 256;

  /** Empty if the version has been deleted. */
  Optional<Objects.Handle> version(String key, String versionId) {
    try {
      return Waits.of(objects.find(bucket, key, Optional.of(versionId)))
          .map(found -> Waits.of(found.withParts()));
    } catch (StoreException failed) {
      requireAbsence(failed);
      return Optional.empty();
    }
  }

  /** Whether a version that was read earlier is still there, with the same revision. */
  boolean isCurrent(ObjectInfo read) {
    return version(read.key(), read.versionId().orElse("null"))
        .filter(now -> Revision.of(now.info()) == Revision.of(read))
        .isPresent();
  }

  /** The time of a delete marker; empty if it has been deleted. */
  Optional<Instant> marker(String key, String versionId) {
    try {
      Waits.of(objects.info(bucket, key, Optional.of(versionId)));
      return Optional.empty();
    } catch (StoreException failed) {
      requireAbsence(failed);
      return Optional.ofNullable(failed.details().get("Last-Modified")).map(Instant::parse);
    }
  }

  private static void requireAbsence(StoreException failed) {
    switch (failed.failure()) {
      case NO_SUCH_KEY, NO_SUCH_VERSION, DELETE_MARKER -> {}
      default -> throw failed;
    }
  }

  /** A page of versions: the first after a key, or the one that follows {@code before}. */
  Objects.VersionListing page(String prefix, String after, Optional<String> afterId, int limit) {
    var query = new Objects.VersionQuery(bucket, prefix, "", after, afterId, limit);
    return Waits.of(objects.listVersions(query));
  }

  /** The versions of a key, the newest first. They are read as the stream is. */
  Stream<Objects.ListedVersion> history(String key) {
    return Stream.iterate(
            Optional.of(page(key, "", Optional.empty(), FIRST_PAGE)),
            Optional::isPresent,
            last ->
                last.filter(page -> page.next().equals(Optional.of(key)))
                    .map(page -> page(key, key, page.nextVersionId(), PAGE)))
        .flatMap(page -> page.orElseThrow().versions().stream())
        .filter(version -> version.key().equals(key));
  }
}
