package coffer.store.bucket;

/**
 * What counts against a {@link Quota}, or a change of it.
 *
 * @param bytes of objects, older versions and the parts of unfinished uploads, before encryption
 * @param objects objects, older versions, delete markers and unfinished uploads
 */
public record QuotaUse(long bytes, long objects) {
  public static final QuotaUse NONE = new QuotaUse(0, 0);

  /** The sum of both. */
  public QuotaUse plus(QuotaUse more) {
    return new QuotaUse(bytes + more.bytes, objects + more.objects);
  }
}
