package coffer.node.index.decision;

import coffer.node.index.record.Judged;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.TagSet;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The check that an object to be deleted is still the one that a lifecycle rule matched. Pure
 * functions.
 */
final class JudgedDecisions {
  private JudgedDecisions() {}

  /**
   * Fails with PreconditionFailed when a judged object has changed or waits for replication; passes
   * when it no longer exists.
   *
   * @return the same rows, which remember what was looked up, since the deletion needs that again
   */
  static IndexView checked(
      IndexView view,
      Bucket bucket,
      String key,
      Optional<String> versionId,
      Optional<Judged> judged) {
    if (judged.isEmpty()) {
      return view;
    }
    var found = new TreeMap<byte[], Optional<byte[]>>(Arrays::compareUnsigned);
    var rows = view.lookingUpBy(row -> found.computeIfAbsent(row, view::get));
    requireSame(rows, bucket, key, versionId, judged.get());
    return rows;
  }

  private static void requireSame(
      IndexView view, Bucket bucket, String key, Optional<String> versionId, Judged judged) {
    var there =
        versionId.isEmpty()
            ? ObjectDecisions.row(view, bucket, key).map(VersionRow::of)
            : VersionDecisions.version(view, bucket, key, versionId.get());
    var latest =
        versionId.isEmpty()
            ? Optional.<VersionRow>empty()
            : there
                .flatMap(row -> stillAbove(view, bucket, key, row, judged))
                .or(() -> VersionDecisions.latest(view, bucket, key));
    var same =
        there.map(
            row ->
                new Judged(
                    BucketDecisions.find(view, bucket.name()).map(Bucket::version).orElse(-1L),
                    row.made(),
                    row.object().map(JudgedDecisions::tags).orElse(""),
                    row.object()
                        .map(object -> ExtentReads.firstStream(view, bucket, object))
                        .orElse(""),
                    latest
                        .map(newest -> Judged.latest(newest.version().id(), newest.made()))
                        .orElse("")));
    if (same.filter(now -> !now.equals(judged)).isPresent()) {
      throw new StoreException(Failure.CONDITION_FAILED);
    }
    there.ifPresent(row -> ReplicationDecisions.requireSent(view, bucket, key, row));
  }

  /**
   * The version that was the latest, if it is still there and newer than the row. Further versions
   * above it make the row no less due; else a key that is written all the time would lose none.
   */
  private static Optional<VersionRow> stillAbove(
      IndexView view, Bucket bucket, String key, VersionRow row, Judged judged) {
    return judged
        .latestId()
        .flatMap(id -> VersionDecisions.version(view, bucket, key, id))
        .filter(above -> above.version().order() > row.version().order());
  }

  private static String tags(ObjectRow object) {
    return object.info().headers().getOrDefault(TagSet.HEADER, "");
  }
}
