package coffer.node.cli.account;

import coffer.iam.record.AccountQuota;
import coffer.iam.record.AccountUse;
import coffer.iam.record.RateLimit;
import coffer.store.text.XmlElement;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An account as the API describes it. The components are the members of the command's JSON.
 *
 * @param origin {@code operator}, {@code configuration} or {@code api}
 * @param use null while the node has not counted it
 * @param secretAccessKey only when the key is new
 */
public record ShownAccount(
    String id,
    @Nullable String name,
    String status,
    String origin,
    @Nullable String created,
    @Nullable String accessKeyId,
    @Nullable String secretAccessKey,
    AccountQuota quota,
    @Nullable AccountUse use,
    RateLimit limit,
    Map<String, RateLimit> userLimits) {

  /**
   * @param secret of a new root access key
   */
  public static ShownAccount of(XmlElement account, Optional<String> secret) {
    var users = new TreeMap<String, RateLimit>();
    account.child("UserLimits").stream()
        .flatMap(list -> list.children("member").stream())
        .forEach(user -> users.put(word(user, "UserName"), limit(user)));
    return new ShownAccount(
        word(account, "AccountId"),
        account.childText("AccountName").orElse(null),
        word(account, "Status"),
        word(account, "Origin"),
        account.childText("CreateDate").orElse(null),
        account.childText("RootAccessKeyId").orElse(null),
        secret.orElse(null),
        account.child("Quota").map(ShownAccount::quota).orElse(AccountQuota.NONE),
        account.child("Use").map(ShownAccount::use).orElse(null),
        account.child("Limit").map(ShownAccount::limit).orElse(RateLimit.NONE),
        users);
  }

  private static String word(XmlElement of, String name) {
    return of.childText(name).orElse("").toLowerCase(Locale.ROOT);
  }

  private static AccountQuota quota(XmlElement of) {
    return new AccountQuota(number(of, "Bytes").orElse(null), number(of, "Objects").orElse(null));
  }

  private static AccountUse use(XmlElement of) {
    return new AccountUse(number(of, "Bytes").orElseThrow(), number(of, "Objects").orElseThrow());
  }

  private static RateLimit limit(XmlElement of) {
    return new RateLimit(
        number(of, "RequestsPerSecond").orElse(null), number(of, "BytesPerSecond").orElse(null));
  }

  private static Optional<Long> number(XmlElement of, String name) {
    return of.childText(name).map(Long::valueOf);
  }

  @Override
  public String toString() {
    return "ShownAccount[" + id + "]";
  }
}
