package coffer.lab.gateway;

/** Whether an attempt has changed anything in S3. The client may not know, but the gateway does. */
public enum Execution {
  /** The attempt only reads, was refused, or did not reach a node in full. */
  NONE,

  /** A node got the whole change, and then failed or did not answer. */
  POSSIBLE,

  /** A node has made the change, whether or not its answer reached the client. */
  EXECUTED,

  /**
   * The attempt was refused after an earlier one of its request had made the change, or may have.
   */
  RETRY_REFUSED;

  /**
   * Whether an attempt with this execution is a failure. The refusal of a needless retry is none.
   */
  public boolean failed(RequestRecord attempt) {
    return this != RETRY_REFUSED && attempt.failed();
  }
}
