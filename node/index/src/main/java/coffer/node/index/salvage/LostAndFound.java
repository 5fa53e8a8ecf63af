package coffer.node.index.salvage;

import coffer.node.peer.placement.Scope;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketNames;
import coffer.store.bucket.Versioning;
import java.time.Instant;
import java.util.Optional;

/**
 * Makes buckets for objects whose bucket's row is lost. Their owner and policy are unknown, so the
 * bucket is private to the operator's account.
 */
public record LostAndFound(String account, String region, Instant created) {
  /** The bucket for the objects that have this bucket ID in a group. */
  public Bucket bucket(String group, String id) {
    var zone =
        Scope.parse(group) instanceof Scope.Zone(var zoneId)
            ? Optional.of(zoneId)
            : Optional.<String>empty();
    var name =
        "lost-found-"
            + id.substring(0, 12)
            + zone.map(zoneId -> "--" + zoneId + "--x-s3").orElse("");
    var bucket =
        new Bucket(
            name,
            BucketNames.kindOf(name),
            id,
            account,
            region,
            zone,
            zone.map(_ -> "AvailabilityZone"),
            created,
            BucketConfiguration.INITIAL,
            1);
    return zone.isEmpty() ? bucket.withVersioning(Versioning.ENABLED) : bucket;
  }
}
