package coffer.iam.directory;

import coffer.iam.record.Account;
import coffer.iam.record.Account.State;
import coffer.iam.record.AccountQuota;
import coffer.iam.record.RateLimit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The accounts at one moment, arranged for those who ask with every request.
 *
 * @param ids of all that are not deleted
 * @param quotas of those that have one
 * @param restricted those that are suspended or deleted, or have a rate limit
 */
public record KnownAccounts(
    Set<String> ids, Map<String, AccountQuota> quotas, Map<String, Account> restricted) {

  static KnownAccounts of(Set<String> configured, List<Account> stored) {
    var ids = new HashSet<>(configured);
    var quotas = new HashMap<String, AccountQuota>();
    var restricted = new HashMap<String, Account>();
    for (var account : stored) {
      if (account.state() != State.DELETED) {
        ids.add(account.id());
      } else if (configured.contains(account.id())) {
        continue;
      }
      if (!account.quota().equals(AccountQuota.NONE)) {
        quotas.put(account.id(), account.quota());
      }
      if (account.state() != State.ACTIVE
          || !account.limit().equals(RateLimit.NONE)
          || !account.userLimits().isEmpty()) {
        restricted.put(account.id(), account);
      }
    }
    return new KnownAccounts(Set.copyOf(ids), Map.copyOf(quotas), Map.copyOf(restricted));
  }

  /** False for an account that is suspended or deleted. */
  public boolean isActive(String id) {
    var account = restricted.get(id);
    return account == null || account.state() == State.ACTIVE;
  }
}
