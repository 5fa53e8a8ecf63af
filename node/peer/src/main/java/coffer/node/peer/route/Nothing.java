package coffer.node.peer.route;

/** The request or the reply of a call that has none. */
public enum Nothing {
  NOTHING
}
