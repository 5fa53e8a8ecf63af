package coffer.store.event;

/**
 * The request that caused a change.
 *
 * @param operation its name in the S3 API, such as {@code CopyObject}
 * @param address of the client
 */
public record Origin(String operation, String principalId, String address, String requestId) {
  /** Of changes that the store makes itself, by lifecycle rules or as it delivers logs. */
  public static final Origin STORE = new Origin("", "s3.amazonaws.com", "s3.amazonaws.com", "");

  /** The value of {@code x-amz-id-2} in the answer to a request. It does not identify a host. */
  public static String hostId(String requestId) {
    return "coffer/" + requestId;
  }
}
