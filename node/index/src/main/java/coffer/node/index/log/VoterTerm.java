package coffer.node.index.log;

/**
 * A voter's statement that it had not voted in a later term at that time.
 *
 * @param voter the id of a {@link LogPeer}
 * @param term its current term
 */
public record VoterTerm(String voter, long term) {
  /** More elections than a group can have held without a trace in a replica's files. */
  public static final long UNSEEN_TERMS = 1_000;
}
