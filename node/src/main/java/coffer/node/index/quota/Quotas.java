package coffer.node.index.quota;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The quotas as one node sees them. The use of an account is the sum over this node's replicas and
 * the last reports of the other zones. Thread-safe; nothing blocks.
 */
public final class Quotas {
  /** How often {@link #askZones} is to be called. */
  public static final Duration ZONE_INTERVAL = Duration.ofSeconds(1);

  /** While no account has a quota, the figures are only shown, and every tenth turn is enough. */
  private static final int IDLE_TURNS = 10;

  /** Less than the default, so that the call goes straight to the leader. */
  private static final Duration DEADLINE = IndexCalls.DEADLINE.minusSeconds(1);

  private final IndexCalls calls;
  private final Map<String, GroupQuotas> own;
  private final Function<Bucket, String> groupOf;
  private final Supplier<List<String>> zones;
  private final ZoneUses elsewhere;
  private volatile Supplier<Map<String, Quota>> accounts = Map::of;
  private volatile BooleanSupplier supported = () -> true;
  private long turns;

  /**
   * @param own this node's replicas, by group
   * @param zones the groups of all zones
   */
  public Quotas(
      IndexCalls calls,
      Map<String, GroupQuotas> own,
      Function<Bucket, String> groupOf,
      Supplier<List<String>> zones) {
    this.calls = calls;
    this.own = Map.copyOf(own);
    this.groupOf = groupOf;
    this.zones = zones;
    this.elsewhere = new ZoneUses(calls);
  }

  /**
   * Begins to enforce the quotas of accounts.
   *
   * @param quotas by account, of only those that have one; must not block
   * @param allSupport whether the leaders of all groups know the calls about quotas
   */
  public void start(Supplier<Map<String, Quota>> quotas, BooleanSupplier allSupport) {
    accounts = quotas;
    supported = allSupport;
    own.values().forEach(group -> group.limitAccounts(quotas, this::sum));
  }

  /** Asks the other zones for the use of accounts, without waiting. For one thread. */
  public void askZones() {
    var others = otherZones();
    boolean due =
        turns++ % IDLE_TURNS == 0 || !accounts.get().isEmpty() || !elsewhere.knows(others);
    if (due && supported.getAsBoolean()) {
      elsewhere.refresh(others, DEADLINE);
    }
  }

  private List<String> otherZones() {
    return zones.get().stream().filter(group -> !own.containsKey(group)).toList();
  }

  /** Whether the bucket or its account has a quota. */
  public boolean limits(Bucket bucket) {
    return Quota.isSet(bucket) || accounts.get().containsKey(bucket.account());
  }

  /** Fails with QuotaExceeded if a write that adds so many bytes would be refused now. */
  public CompletionStage<Void> requireRoom(Bucket bucket, long bytes) {
    return calls
        .call(groupOf.apply(bucket), new IndexCall.CheckRoom(bucket, bytes), DEADLINE)
        .thenAccept(done -> {});
  }

  /** As {@link coffer.store.bucket.Buckets#use}. */
  public CompletionStage<Optional<QuotaUse>> use(Bucket bucket) {
    if (!supported.getAsBoolean()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return calls
        .call(groupOf.apply(bucket), new IndexCall.CountUse(Optional.of(bucket)), DEADLINE)
        .thenApply(reply -> ((IndexReply.Uses) reply).uses().map(all -> all.get(bucket.name())));
  }

  /** The use of an account; empty while a group has not been counted or has never answered. */
  public Optional<QuotaUse> useOfAccount(String account) {
    return own.values().stream().allMatch(GroupQuotas::knowsUse) && elsewhere.knows(otherZones())
        ? Optional.of(sum(account))
        : Optional.empty();
  }

  /** What is not known counts as nothing, so that a zone that is cut off serves its buckets. */
  private QuotaUse sum(String account) {
    var sum = elsewhere.of(account);
    for (var group : own.values()) {
      sum = sum.plus(group.useOf(account));
    }
    return sum;
  }

  /** The quotas of all accounts and of this node's buckets, with the use that is enforced. */
  public List<QuotaState> states() {
    var states = new ArrayList<QuotaState>();
    own.values().forEach(group -> states.addAll(group.limited()));
    accounts
        .get()
        .forEach(
            (id, quota) -> states.add(new QuotaState(GroupQuotas.ACCOUNT, id, quota, sum(id))));
    return states;
  }

  /** The number of writes that this node has refused as a leader, by the quota's scope. */
  public Map<String, Long> refusals() {
    return QuotaState.SCOPES.stream()
        .collect(
            Collectors.toMap(
                scope -> scope,
                scope -> own.values().stream().mapToLong(group -> group.refusals(scope)).sum()));
  }
}
