package coffer.node.index.quota;

import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import java.util.List;

/**
 * A quota with the use against it.
 *
 * @param scope one of {@link #SCOPES}
 * @param name of the bucket, or the account's ID
 */
public record QuotaState(String scope, String name, Quota quota, QuotaUse use) {
  /** What can have a quota. */
  public static final List<String> SCOPES = List.of(GroupQuotas.BUCKET, GroupQuotas.ACCOUNT);
}
