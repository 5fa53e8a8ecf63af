package coffer.store.encryption;

/**
 * The server-side encryption algorithms: the values of {@code x-amz-server-side-encryption}, and
 * SSE-C.
 */
public enum SseAlgorithm {
  AES256("AES256"),
  AWS_KMS("aws:kms"),
  /** Two layers of encryption; general purpose buckets only. */
  AWS_KMS_DSSE("aws:kms:dsse"),
  /** SSE-C, which uses separate headers; general purpose buckets only. */
  CUSTOMER("");

  private final String wireName;

  SseAlgorithm(String wireName) {
    this.wireName = wireName;
  }

  /** The value in headers and XML; empty for SSE-C, which appears in neither. */
  public String wireName() {
    return wireName;
  }

  /** Whether the algorithm uses a KMS key. */
  public boolean usesKms() {
    return this == AWS_KMS || this == AWS_KMS_DSSE;
  }
}
