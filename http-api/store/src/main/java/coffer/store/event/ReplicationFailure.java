package coffer.store.event;

import java.time.Instant;

/**
 * What the event of a failed replication says about it.
 *
 * @param rule the id of the replication rule
 * @param bucket the name of the destination's bucket
 * @param written the time of the version or delete marker
 * @param reason a code, if possible of the AWS page "Amazon S3 replication failure reasons"
 */
public record ReplicationFailure(String rule, String bucket, Instant written, String reason) {}
