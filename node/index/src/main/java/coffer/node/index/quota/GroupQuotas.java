package coffer.node.index.quota;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.BucketCounters;
import coffer.node.index.row.BucketCount.BucketId;
import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The quotas and the use of one replica's buckets. Thread-safe; nothing blocks. */
public final class GroupQuotas {
  static final String BUCKET = "bucket";
  static final String ACCOUNT = "account";

  private final BucketCounters counters;
  private final Map<String, Long> refusals = new ConcurrentHashMap<>();
  private volatile Supplier<Map<String, Quota>> accounts = Map::of;
  private volatile Function<String, QuotaUse> everywhere = this::useOf;
  private volatile Predicate<String> divided = _ -> false;

  public GroupQuotas(BucketCounters counters) {
    this.counters = counters;
  }

  /**
   * @param quotas by account
   * @param use of an account in all groups
   */
  void limitAccounts(Supplier<Map<String, Quota>> quotas, Function<String, QuotaUse> use) {
    everywhere = use;
    accounts = quotas;
  }

  /** Refuses writes that add to an account with a quota and with buckets in the other group. */
  void refuseAccountsOf(GroupQuotas other) {
    divided = account -> !other.counters.owners().of(account).isEmpty();
  }

  boolean isDivided(String account) {
    return divided.test(account);
  }

  /** The limits for the next batch; call when all earlier entries are applied. */
  public WriteLimits nextBatch() {
    var ofAccounts = accounts.get();
    return ofAccounts.isEmpty() && !counters.owners().anyLimited()
        ? WriteLimits.NONE
        : new QuotaCheck(this, counters, ofAccounts);
  }

  /** Whether {@link #answer} takes the call. */
  public static boolean answers(IndexCall.Read call) {
    return call instanceof IndexCall.CountUse || call instanceof IndexCall.CheckRoom;
  }

  /** Answers a read on the leader; fails with QuotaExceeded for a check that does not pass. */
  public IndexReply answer(IndexCall.Read call) {
    return switch (call) {
      case IndexCall.CountUse _ when !knowsUse() -> new IndexReply.Uses(Optional.empty());
      case IndexCall.CountUse(var bucket) ->
          new IndexReply.Uses(
              Optional.of(
                  bucket
                      .map(one -> Map.of(one.name(), counters.use(BucketId.of(one))))
                      .orElseGet(this::byAccount)));
      case IndexCall.CheckRoom(var bucket, var bytes) -> {
        var check = new QuotaCheck(this, counters, accounts.get());
        counters
            .owners()
            .find(BucketId.of(bucket))
            .filter(check::limits)
            .ifPresent(owned -> check.require(owned, new QuotaUse(bytes, 0)));
        yield new IndexReply.Done();
      }
      default -> throw new IllegalArgumentException("not a call about quotas");
    };
  }

  private Map<String, QuotaUse> byAccount() {
    var uses = new HashMap<String, QuotaUse>();
    counters.owners().accounts().forEach(account -> uses.put(account, useOf(account)));
    return uses;
  }

  boolean knowsUse() {
    return counters.knowsUse();
  }

  /** The use of an account in this group. */
  QuotaUse useOf(String account) {
    var sum = QuotaUse.NONE;
    for (var bucket : counters.owners().of(account)) {
      sum = sum.plus(counters.use(bucket));
    }
    return sum;
  }

  QuotaUse useEverywhere(String account) {
    return everywhere.apply(account);
  }

  /** The buckets that have a quota; none while the use is not known. */
  List<QuotaState> limited() {
    return knowsUse()
        ? counters.owners().limited().stream()
            .map(of -> new QuotaState(BUCKET, of.name(), of.quota(), counters.use(of.id())))
            .toList()
        : List.of();
  }

  void refused(String scope) {
    refusals.merge(scope, 1L, Long::sum);
  }

  long refusals(String scope) {
    return refusals.getOrDefault(scope, 0L);
  }
}
