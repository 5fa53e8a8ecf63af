package coffer.store.session;

/**
 * The sessions that an account ends: those of one of its buckets, those of one principal there, or
 * those of one of its own principals in all buckets.
 *
 * @param bucket its name, or {@link #ALL}
 * @param principal its ARN, or {@link #ALL}
 */
public record SessionScope(String account, String bucket, String principal) {
  /** Stands for every bucket or every principal. */
  public static final String ALL = "*";

  public SessionScope {
    if (bucket.equals(ALL) && principal.equals(ALL)) {
      throw new IllegalArgumentException("a scope needs a bucket or a principal");
    }
  }
}
