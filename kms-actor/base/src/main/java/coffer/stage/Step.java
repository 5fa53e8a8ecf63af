package coffer.stage;

/**
 * Something that a request waits for.
 *
 * @param node the id of a peer, or of the node that a drive is in; empty for this node
 * @param drive the name of a drive; else empty
 * @param work what a peer or drive is asked for, such as {@code read}; else empty
 */
public record Step(Kind kind, String node, String drive, String work) {
  public static final Step QUEUE = new Step(Kind.QUEUE, "", "", "");
  public static final Step AUTH = new Step(Kind.AUTH, "", "", "");
  public static final Step KMS = new Step(Kind.KMS, "", "", "");
  public static final Step INDEX = new Step(Kind.INDEX, "", "", "");

  /** The kinds of steps, in the order in which they are shown. */
  public enum Kind {
    /** For admission, or for memory. */
    QUEUE,
    /** The signature, the bucket's configuration and the policies. */
    AUTH,
    KMS,
    INDEX,
    PEER,
    DRIVE
  }

  public static Step ofPeer(String node, String work) {
    return new Step(Kind.PEER, node, "", work);
  }

  public static Step ofDrive(String node, String drive, String work) {
    return new Step(Kind.DRIVE, node, drive, work);
  }
}
