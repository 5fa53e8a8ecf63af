package coffer.node.peer.partition.remote;

/** What a list is read for, which decides how many replicas must vouch for its answers. */
public enum Purpose {
  /**
   * To build or count pieces. Any one replica that has caught up will do, so that the repair goes
   * on while others are down. A wrong answer deletes nothing.
   */
  REPAIR,

  /**
   * To delete the blobs that the list lacks. Every replica must pass the barrier and know of no
   * other history, since a silent one may be the only one that has the missing rows.
   */
  SWEEP
}
