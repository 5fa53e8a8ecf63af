package coffer.store.account;

import coffer.iam.directory.AccountDirectory;
import coffer.iam.record.AccountQuota;
import java.util.Map;
import java.util.Set;

/** The accounts of IAM's directory. */
public record ReplicatedAccounts(AccountDirectory directory) implements Accounts {
  @Override
  public Set<String> ids() {
    return directory.known().ids();
  }

  @Override
  public Map<String, AccountQuota> quotas() {
    return directory.known().quotas();
  }
}
