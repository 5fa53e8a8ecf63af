package coffer.node.peer.level;

/**
 * What a release can read and obeys. Each level includes those before it. A release that adds one
 * also raises the version of the file {@code identity}, so that a node never falls below a level
 * that it has told others.
 */
public enum FeatureLevel {
  /** Release 0.5.0. */
  REVOCATION(5),

  /**
   * Release 0.6.0: encrypted log entries, sealed checksums, and a key for each use of a KMS key.
   */
  SECRECY(6);

  /** That of the release before this one. This node talks to no older one. */
  public static final FeatureLevel OLDEST = REVOCATION;

  /** That of this release. */
  public static final FeatureLevel OWN = SECRECY;

  private final int number;

  FeatureLevel(int number) {
    this.number = number;
  }

  /** As it is stored, sent and shown. */
  public int number() {
    return number;
  }
}
