package coffer.node.index.log;

/**
 * The check of other replicas before Raft sees their messages. Raft assumes that no disk ever goes
 * back in time, and overwrites acknowledged entries if one did. A check may block for seconds.
 */
public interface LogGate {
  /** Admits all. */
  LogGate OPEN = new LogGate() {};

  /** Called once, before any message arrives. */
  default void attach(LogStanding.Source log) {}

  /**
   * Whether to take entries or a snapshot from a leader.
   *
   * @param committed the leader's commit index; negative if the message has none
   */
  default boolean admitsLeader(String peer, long term, long committed) {
    return true;
  }

  /** Whether a candidate may get this replica's vote. */
  default boolean admitsCandidate(String peer) {
    return true;
  }

  /** Never blocks. */
  default Doubts doubts() {
    return Doubts.NONE;
  }
}
