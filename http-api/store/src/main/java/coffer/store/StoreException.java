package coffer.store;

import java.util.Map;

/**
 * A {@link Failure} of a store. The message is a sentence for a person and never contains secrets.
 * There is no stack trace: the code that meets an unexpected fault logs it.
 */
public final class StoreException extends RuntimeException {
  /**
   * The detail with the code of a KMS error, if the state of a key has kept a write from
   * committing.
   */
  public static final String KMS_ERROR = "KmsError";

  private static final long serialVersionUID = 1L;

  private final Failure failure;
  private final transient Map<String, String> details;

  /** Creates an exception with the default message. */
  public StoreException(Failure failure) {
    this(failure, failure.message(), Map.of());
  }

  public StoreException(Failure failure, String message) {
    this(failure, message, Map.of());
  }

  /**
   * @param details what the failure is about, for example {@code Key} or {@code PartNumber}; they
   *     travel between nodes under these names
   */
  public StoreException(Failure failure, String message, Map<String, String> details) {
    super(message, null, false, false);
    this.failure = failure;
    this.details = Map.copyOf(details);
  }

  public Failure failure() {
    return failure;
  }

  public Map<String, String> details() {
    return details;
  }
}
