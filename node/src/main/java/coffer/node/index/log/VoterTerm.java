package coffer.node.index.log;

/**
 * A voter's statement that it had not voted in a later term at that time.
 *
 * @param voter the id of a {@link LogPeer}
 * @param term its current term
 */
public record VoterTerm(String voter, long term) {}
