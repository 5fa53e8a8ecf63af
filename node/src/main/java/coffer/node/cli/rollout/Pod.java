package coffer.node.cli.rollout;

/**
 * A pod that a StatefulSet should have.
 *
 * @param uid differs from that of the pod that replaces it; empty while there is none
 * @param address empty until it has one
 * @param outdated whether it was made from an earlier template
 */
record Pod(String name, String uid, String address, State state, boolean outdated) {
  enum State {
    /** It is being deleted, or has not been created again. */
    ABSENT,
    /** Its node does not listen: it waits for a machine, is starting, or keeps failing. */
    STOPPED,
    UNREADY,
    READY
  }

  static Pod absent(String name) {
    return new Pod(name, "", "", State.ABSENT, false);
  }
}
