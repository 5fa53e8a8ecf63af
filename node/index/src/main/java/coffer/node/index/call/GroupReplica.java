package coffer.node.index.call;

import coffer.node.index.log.VoterTerm;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** This node's replica of a Raft group, as the target of calls. */
public interface GroupReplica {

  /**
   * Carries out the call if this replica leads.
   *
   * @param id of a write; empty when it is never retried
   * @return fails with {@link coffer.store.StoreException}, or {@link NotLeadingException}
   */
  CompletionStage<IndexReply> carryOut(IndexCall call, Optional<CallId> id);

  /** Whether this replica believes to be a leader that can serve. */
  boolean leads();

  /** Whether this replica can serve follower reads. */
  boolean follows();

  /** This replica's current term; empty while it is not running. */
  Optional<VoterTerm> voterTerm();

  /** Waits a few milliseconds at most; completes with whether the rows have this log entry. */
  CompletionStage<Boolean> awaitApplied(long position);

  /**
   * Answers a read from the local rows.
   *
   * @param position the log index that must have been applied
   * @return empty when it has not, or when the rows cannot be read; fails with {@link
   *     coffer.store.StoreException}
   */
  CompletionStage<Optional<IndexReply>> readFollowing(IndexCall.Read call, long position);

  /** The Raft peer id of the leader, as far as this replica knows. */
  Optional<String> leader();
}
