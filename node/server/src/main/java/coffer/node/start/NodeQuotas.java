package coffer.node.start;

import coffer.iam.record.AccountQuota;
import coffer.node.index.IndexNode;
import coffer.node.index.quota.Quotas;
import coffer.store.account.Accounts;
import coffer.store.account.ReplicatedAccounts;
import coffer.store.bucket.Quota;
import coffer.worker.Workers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The link between the accounts, which have quotas, and the index, which knows their use. */
final class NodeQuotas {
  /** The quotas of accounts, converted when they change, since every batch of writes asks. */
  private record Converted(Map<String, AccountQuota> from, Map<String, Quota> to) {}

  private final Accounts accounts;
  private volatile Converted last = new Converted(Map.of(), Map.of());

  private NodeQuotas(Accounts accounts) {
    this.accounts = accounts;
  }

  static void start(IndexNode index, ReplicatedAccounts accounts, Workers tasks) {
    var quotas = index.index().quotas();
    quotas.start(new NodeQuotas(accounts)::current);
    if (index.members().isPresent()) {
      tasks.every(Quotas.ZONE_INTERVAL, "use of accounts in other zones", quotas::askZones);
    }
  }

  @SuppressWarnings("ReferenceEquality") // The same object until an account has changed.
  private Map<String, Quota> current() {
    var stored = accounts.quotas();
    var known = last;
    if (known.from() != stored) {
      var converted = new HashMap<String, Quota>();
      stored.forEach(
          (id, of) ->
              converted.put(
                  id,
                  new Quota(Optional.ofNullable(of.bytes()), Optional.ofNullable(of.objects()))));
      known = new Converted(stored, Map.copyOf(converted));
      last = known;
    }
    return known.to();
  }
}
