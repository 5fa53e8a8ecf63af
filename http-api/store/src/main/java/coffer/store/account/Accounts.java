package coffer.store.account;

import coffer.iam.record.AccountQuota;
import java.util.Map;
import java.util.Set;

/**
 * The accounts as this node knows them now, from its file and from the API. No method blocks, and
 * each returns the same immutable object until something has changed.
 */
public interface Accounts {
  /** The IDs of all accounts, suspended ones included. */
  Set<String> ids();

  /** The quotas by account ID, of only those accounts that have one. */
  Map<String, AccountQuota> quotas();
}
