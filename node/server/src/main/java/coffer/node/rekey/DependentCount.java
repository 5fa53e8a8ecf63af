package coffer.node.rekey;

import coffer.node.cluster.status.ActivityText;
import coffer.node.index.GroupRows;
import coffer.node.index.SealedVersion;
import coffer.node.rekey.RekeyEvent.Kind;
import coffer.node.runtime.Count;
import coffer.store.bucket.Bucket;
import java.util.HashMap;
import java.util.Optional;

/** Counts what a leak exposes in one bucket, from one snapshot of its rows. */
record DependentCount(
    GroupRows rows, Exposure exposure, BucketSettings settings, Reporter reporter) {
  private static final class Tally {
    private long versions;
    private long uploads;
    private long bytes;

    void add(SealedVersion version) {
      if (version.upload()) {
        uploads++;
      } else {
        versions++;
      }
      bytes += version.bytes();
    }

    String text() {
      return "%s, %s, %s"
          .formatted(
              Count.of(versions, "version"),
              Count.of(uploads, "open upload"),
              ActivityText.size(bytes));
    }
  }

  /** Blocks. */
  void report(Bucket bucket) {
    var byObstacle = new HashMap<Optional<String>, Tally>();
    rows.visitSealedVersions(
        bucket,
        version -> {
          reporter.requireOpen();
          if (exposure.exposes(bucket, version)) {
            byObstacle
                .computeIfAbsent(exposure.obstacle(bucket, version), _ -> new Tally())
                .add(version);
          }
        });
    var place = "bucket %s of account %s: ".formatted(bucket.name(), bucket.account());
    byObstacle.forEach(
        (obstacle, tally) ->
            reporter.send(
                new RekeyEvent(
                    obstacle.isPresent() ? Kind.OBSTACLE : Kind.DEPENDENT,
                    place + tally.text() + obstacle.map("; "::concat).orElse(""),
                    tally.versions + tally.uploads,
                    tally.bytes)));
    if (settings.hasDefaultToMove(bucket)) {
      reporter.send(new RekeyEvent(Kind.DEPENDENT, place + "its default key", 1, 0));
    }
    settings.obstacles(bucket).forEach(reason -> reporter.send(Kind.OBSTACLE.of(place + reason)));
  }
}
