package coffer.iam.directory;

import coffer.iam.record.Account;
import coffer.iam.record.AccountQuota;
import coffer.iam.record.AccountUse;
import coffer.kms.ring.KeyRing;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The accounts of this node's configuration file and of the key ring. Thread-safe. */
public final class AccountDirectory {
  private final IamTable<Account> table;
  private final Set<String> configured;
  private volatile Function<String, Optional<AccountUse>> use = account -> Optional.empty();

  public AccountDirectory(KeyRing ring, Set<String> configured) {
    this.table = new IamTable<>(ring, Account.class, of -> "account/" + of.id());
    this.configured = Set.copyOf(configured);
  }

  public Set<String> ids() {
    return configured;
  }

  public Map<String, AccountQuota> quotas() {
    var quotas = new HashMap<String, AccountQuota>();
    table.scan("account/").forEach(row -> quotas.put(row.value().id(), row.value().quota()));
    return quotas;
  }

  /** Names the source of what accounts hold, which must not block; empty stands for unknown. */
  public void countUseWith(Function<String, Optional<AccountUse>> source) {
    use = source;
  }

  public Optional<AccountUse> use(String account) {
    return use.apply(account);
  }
}
