package coffer.node.bucket;

import coffer.store.session.Session;
import java.util.concurrent.CompletionStage;

/**
 * What this or another node does for {@link ShardedSessions}. A stage fails if the node, or the
 * actor that it needs, does not answer in time.
 */
public interface SessionNode {
  /** Why a record may lack sessions of a node. Sent between nodes by name. */
  enum Doubt {
    NONE,
    /** Sessions from before its start can still be valid. */
    STARTED,
    /** It has sessions that went to another actor, or to none. */
    UNRECORDED
  }

  /** Has the bucket's actor in the node's zone issue a session; completes with its record's id. */
  CompletionStage<String> issue(String bucket, Session session);

  /** Reads the whole record of the bucket's actor in the node's zone. */
  CompletionStage<BucketActor.Listed> read(String bucket);

  /** Whether a record has all live sessions that the node has answered with. */
  CompletionStage<Doubt> doubt(String bucket, String recordId);

  /** Completes with whether the node obeys a revocation, and would after a crash. */
  CompletionStage<Boolean> obeys(long revocation);
}
