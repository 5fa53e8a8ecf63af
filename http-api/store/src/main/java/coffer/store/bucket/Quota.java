package coffer.store.bucket;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Map;
import java.util.Optional;

/**
 * The most that a bucket, or all buckets of an account, may hold; empty stands for no limit. A
 * bucket stores it as a document of two decimal numbers around a comma, either of which may be
 * missing.
 */
public record Quota(Optional<Long> bytes, Optional<Long> objects) {
  public static final Quota NONE = new Quota(Optional.empty(), Optional.empty());

  private static final String DOCUMENT = "quota";

  /** The quota of a bucket; {@link #NONE} if it has none. */
  public static Quota of(Bucket bucket) {
    return bucket
        .document(DOCUMENT)
        .map(text -> text.split(",", -1))
        .map(numbers -> new Quota(number(numbers[0]), number(numbers[1])))
        .orElse(NONE);
  }

  private static Optional<Long> number(String digits) {
    return digits.isEmpty() ? Optional.empty() : Optional.of(Long.valueOf(digits));
  }

  public static boolean isSet(Bucket bucket) {
    return bucket.configuration().documents().containsKey(DOCUMENT);
  }

  /** Returns the bucket with this quota in place of its own. */
  public Bucket in(Bucket bucket) {
    var text =
        bytes.map(String::valueOf).orElse("") + "," + objects.map(String::valueOf).orElse("");
    return bucket.withDocument(DOCUMENT, limits() ? Optional.of(text) : Optional.empty());
  }

  /** Whether there is any limit. */
  public boolean limits() {
    return bytes.isPresent() || objects.isPresent();
  }

  /**
   * Fails with QuotaExceeded if a write adds to a figure and leaves it above its limit. So whatever
   * frees room passes, also where the use is above a quota that was lowered.
   *
   * @param holder for example {@code bucket photos}
   */
  public void require(String holder, QuotaUse use, QuotaUse added) {
    require(holder, "bytes", bytes, use.bytes(), added.bytes());
    require(holder, "objects", objects, use.objects(), added.objects());
  }

  private static void require(
      String holder, String resource, Optional<Long> limit, long used, long added) {
    if (limit.isPresent() && added > 0 && added > limit.get() - used) {
      throw new StoreException(
          Failure.QUOTA_EXCEEDED,
          "The %s has a quota of %s %s and uses %s; this request would add %s."
              .formatted(holder, limit.get(), resource, used, added),
          Map.of(
              "QuotaResource", resource,
              "Quota", limit.get().toString(),
              "Use", Long.toString(used)));
    }
  }
}
