package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.http.Gateway;
import coffer.node.bucket.ShardedBuckets;
import coffer.node.index.IndexNode;
import coffer.node.storage.drive.Drives;
import coffer.store.event.Outboxes;
import coffer.store.job.JobRows;
import coffer.store.session.RevocationRows;
import coffer.worker.Workers;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The parts of a node that the simulation checks, and that the lab resets.
 *
 * @param declare applies the node's declarations again. Blocks
 * @param s3 empty for a standalone node without S3
 */
public record RunningParts(
    ActorSystem<?> system,
    IndexNode index,
    Drives drives,
    Workers workers,
    AdminApi admin,
    RevocationRows revocations,
    Outboxes outboxes,
    Runnable declare,
    Optional<S3> s3) {

  /** The gateway, and what it serves from. */
  public record S3(
      Gateway gateway, Gateway.Dependencies stores, ShardedBuckets buckets, JobRows jobs) {}
}
