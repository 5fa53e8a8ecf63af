package coffer.store.replication;

import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import java.util.Optional;

/** The authorization of what a rule reads. Never blocks. */
public interface SourceAccess {
  /**
   * Returns the principal that may read a version; the policy of its key decides later.
   *
   * @param source as it is now
   * @param version empty for a delete marker
   * @throws ReplicationException if a policy forbids it, or the bucket's account is suspended
   */
  Principal reader(Bucket source, ReplicationRule rule, String key, Optional<ObjectInfo> version);
}
