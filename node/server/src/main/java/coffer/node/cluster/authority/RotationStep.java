package coffer.node.cluster.authority;

import java.util.List;

/**
 * A request to one member, which answers with its state afterwards.
 *
 * @param authority a fingerprint, or for {@link Kind#PREPARE} the wrapped authority in base64
 * @param recipients the ids of the members for {@link Kind#DISTRIBUTE}
 */
record RotationStep(Kind kind, String authority, List<String> recipients) {
  enum Kind {
    /** Changes nothing. */
    REPORT,
    /** Generates the new authority, unless a rotation is in progress. */
    CREATE,
    /** Sends {@link #PREPARE} to the recipients. */
    DISTRIBUTE,
    /** Trusts the new authority beside the old one. */
    PREPARE,
    /** Shows certificates of the new authority, and replaces the connections for calls. */
    SWITCH,
    /** Makes the other nodes replace their Raft and Pekko connections to this one. */
    RECONNECT,
    /** Deletes the old authority, and closes the connections that rely on it. */
    RETIRE
  }

  static RotationStep of(Kind kind, String authority) {
    return new RotationStep(kind, authority, List.of());
  }

  @Override
  public String toString() {
    return "RotationStep[" + kind + "]";
  }
}
