package coffer.node.cluster.credentials;

/** The outcome of a rotation of the root credentials. It never has the secret. */
public sealed interface Rotation {
  /** The answer of a node that was given its root credentials. */
  Rotation OF_ENVIRONMENT =
      new Failed(
          "nothing was changed: this node has its root credentials from its environment. Change"
              + " COFFER_ROOT_ACCESS_KEY_ID and COFFER_ROOT_SECRET_ACCESS_KEY, and restart the"
              + " nodes one at a time");

  record Done(String accessKeyId) implements Rotation {}

  /**
   * @param reason a sentence for the operator
   */
  record Failed(String reason) implements Rotation {}
}
