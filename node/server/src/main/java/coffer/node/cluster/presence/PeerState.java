package coffer.node.cluster.presence;

/** The judgement of another node. */
public enum PeerState {
  /** It has neither reported nor been found down yet. */
  UNJUDGED,
  UP,
  /** Its last report is seconds old, but there are signs that it runs. */
  SLOW,
  DOWN
}
