package coffer.iam.record;

import org.jspecify.annotations.Nullable;

/** The most that all buckets of an account may hold together. Null stands for no limit. */
public record AccountQuota(@Nullable Long bytes, @Nullable Long objects) {
  public static final AccountQuota NONE = new AccountQuota(null, null);
}
