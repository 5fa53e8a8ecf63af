package coffer.node.index.log;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The replicated log of one Raft group. Entries are opaque; each is applied to the group's {@link
 * LogApplier} on every replica. Stages complete on threads of Ratis, which must not be blocked.
 */
public interface ReplicatedLog {

  /** The largest entry, in bytes. */
  int ENTRY_BYTES_MAX = 3 << 20;

  /**
   * The role of this replica.
   *
   * @param leader whether it leads, and has applied everything that earlier leaders committed
   * @param term the current term when {@code leader}, else the last known one
   */
  record Leadership(boolean leader, long term) {}

  /**
   * Appends an entry. The stage completes once it is durable on a quorum and applied here. On a
   * standalone node that is before this returns, which blocks for the disk.
   *
   * @param term the term in which the entry was decided; every replica skips an entry that was
   *     appended in another, so that no decision outlives the leadership it was based on
   * @return the entry's position; fails with {@link ProposalException}
   */
  CompletionStage<LogPosition> propose(long term, byte[] entry);

  /**
   * Completes when the applied state includes every entry that any replica acknowledged before the
   * call. Immediate for a single voter; otherwise a majority confirms that there is no later leader
   * ({@code LeadershipCheck}), or an entry is committed; the read index of Ratis is never used.
   */
  CompletionStage<Void> readBarrier();

  /**
   * Completes when a majority knows that every entry acknowledged before the call is committed, and
   * so applies it. Immediate for a single voter.
   */
  CompletionStage<Void> spread();

  /**
   * As {@link #readBarrier()}, for follower reads: with three voters, the leader and the reading
   * follower are a majority, so that no other voter need be asked.
   *
   * @param asker the follower's term, taken after its reads began
   */
  CompletionStage<Void> readBarrier(VoterTerm asker);

  /**
   * Tells a follower as soon as possible that an entry is committed, since its reads wait for that.
   * It would otherwise learn it with the next entry or heartbeat. Never blocks.
   */
  default void announceCommit(String peer, long index) {}

  /** Whether this replica has flushed an entry with this index, committed or not. Never blocks. */
  default boolean hasFlushed(long index) {
    return true;
  }

  /**
   * The current term of this replica: it has not voted in a later one, and will not vote in an
   * earlier one. Empty while it is not running.
   */
  Optional<VoterTerm> voterTerm();

  Leadership leadership();

  /**
   * False for good once a flush has failed, since only a restart can find out what is on the disk.
   */
  boolean writable();

  /** Whether the log stopped because the disk was full. */
  boolean stoppedByFullDisk();

  /** Whether the log stopped because the disk was full, or failed a write. */
  boolean stoppedByDisk();

  /** Stops the log for good, because it or its state machine cannot be written. */
  void failed(Throwable cause);

  /**
   * Number of entries that this replica knows to be committed and has not applied yet. None on a
   * standalone node, which applies each entry before it acknowledges it.
   */
  default long unapplied() {
    return 0;
  }

  /**
   * The last entry that this replica has, and knows to be committed; {@link LogPosition#NONE} if
   * unknown. The term is 0 once the entry is purged.
   */
  default LogPosition committed() {
    return LogPosition.NONE;
  }

  /** The id of the leading {@link LogPeer}, as far as this replica knows. */
  Optional<String> leader();

  /**
   * The end of this replica's log. Blocks.
   *
   * @param applied the position of its state machine
   */
  default LogTail tail(LogPosition applied) {
    var voters = members().voters().stream().map(LogPeer::id).toList();
    return new LogTail(leadership().term(), applied, List.of(), List.of(voters));
  }

  /**
   * Lets this replica's next entry begin a new file, so that {@link #erase} can delete all entries
   * so far. Blocks.
   *
   * @return the index of the last entry so far
   */
  long closeSegment() throws IOException;

  /**
   * Deletes this replica's files whose entries are all at or before {@code index}, and keeps none
   * for reuse. The state machine must durably have a later entry. Blocks.
   *
   * @return false if the call has to be repeated, since the files are not gone yet
   */
  boolean erase(long index) throws IOException;

  /** False while this replica leads, and another may still need it to send this entry. */
  default boolean followersHave(long index) throws IOException {
    return true;
  }

  /** The replicas of the log, as far as this one knows. */
  LogMembers members();

  /**
   * Changes the group's membership; at the leader only. Completes when new voters have caught up
   * and a quorum of old and new has agreed; fails with {@link ProposalException}. A leader that is
   * to be removed as a voter transfers leadership instead and fails with an exception that says so:
   * the new leader must repeat the change. New members must answer within 8 s.
   */
  CompletionStage<Void> changeMembers(LogMembers members);

  /** Transfers leadership to another voter; at the leader only. */
  CompletionStage<Void> transferLeadership(String peer);

  /** The time since each other replica was last heard from; empty unless this one leads. */
  Map<String, Duration> silences();

  /**
   * The time since this replica last heard from a leader: zero while it leads, and empty if it has
   * heard from none since its start. Never blocks.
   */
  default Optional<Duration> leaderSilence() {
    return Optional.of(Duration.ZERO);
  }

  /** The replicas that went back in time or have another history. Never blocks. */
  default Doubts doubts() {
    return Doubts.NONE;
  }
}
