package coffer.node.index.quota;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The quotas as one node sees them. The use of an account is the sum over this node's replicas and
 * the last reports of the other groups. Thread-safe; nothing blocks.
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
  private final Supplier<List<String>> remote;
  private final ZoneUses elsewhere;
  private volatile Supplier<Map<String, Quota>> accounts = Map::of;

  private long turns;

  /**
   * @param own this node's replicas, by group
   * @param remote the groups whose use has to be asked for. This node may have a replica of one,
   *     which is still being filled.
   */
  public Quotas(
      IndexCalls calls,
      Map<String, GroupQuotas> own,
      Function<Bucket, String> groupOf,
      Supplier<List<String>> remote) {
    this.calls = calls;
    this.own = Map.copyOf(own);
    this.groupOf = groupOf;
    this.remote = remote;
    this.elsewhere = new ZoneUses(calls);
    var objects = own.get(GroupDirectory.OBJECTS);
    if (objects != null) {
      objects.refuseAccountsOf(Objects.requireNonNull(own.get(DividedAccounts.REGION)));
    }
  }

  /**
   * Begins to enforce the quotas of accounts.
   *
   * @param quotas by account, of only those that have one; must not block
   */
  public void start(Supplier<Map<String, Quota>> quotas) {
    accounts = quotas;

    own.forEach(
        (name, group) -> group.limitAccounts(quotas, account -> sum(account, remoteFrom(name))));
  }

  /** A leader has all rows of its group, even if this node has not heard that it has caught up. */
  private List<String> remoteFrom(String led) {
    return remote.get().stream().filter(group -> !group.equals(led)).toList();
  }

  /**
   * Asks the groups without a replica here for the use of accounts, without waiting. For one
   * thread.
   */
  public void askZones() {
    var others = remote.get();
    boolean due =
        turns++ % IDLE_TURNS == 0 || !accounts.get().isEmpty() || !elsewhere.knows(others);
    if (due) {
      elsewhere.refresh(others, DEADLINE);
    }
  }

  /** Whether the bucket or its account has a quota. */
  public boolean limits(Bucket bucket) {
    return Quota.isSet(bucket) || accounts.get().containsKey(bucket.account());
  }

  /** Fails if a quota of the account would not be exact, since its buckets are in two groups. */
  public CompletionStage<Void> requireExact(String account) {
    return own.containsKey(GroupDirectory.OBJECTS) || remote.get().contains(GroupDirectory.OBJECTS)
        ? new DividedAccounts(calls).requireUndivided(account)
        : CompletableFuture.completedStage(null);
  }

  /** Fails if a bucket on index nodes would make the quota of its account inexact. */
  public CompletionStage<Void> requireExactWith(Bucket added) {
    return accounts.get().containsKey(added.account())
        ? new DividedAccounts(calls).requireNoneInRegion(added.account())
        : CompletableFuture.completedStage(null);
  }

  /** Fails with QuotaExceeded if a write that adds so many bytes would be refused now. */
  public CompletionStage<Void> requireRoom(Bucket bucket, long bytes) {
    return calls
        .call(groupOf.apply(bucket), new IndexCall.CheckRoom(bucket, bytes), DEADLINE)
        .thenAccept(done -> {});
  }

  /** As {@link coffer.store.bucket.Buckets#use}. */
  public CompletionStage<Optional<QuotaUse>> use(Bucket bucket) {

    return calls
        .call(groupOf.apply(bucket), new IndexCall.CountUse(Optional.of(bucket)), DEADLINE)
        .thenApply(reply -> ((IndexReply.Uses) reply).uses().map(all -> all.get(bucket.name())));
  }

  /** The use of an account; empty while a group has not been counted or has never answered. */
  public Optional<QuotaUse> useOfAccount(String account) {
    var others = remote.get();
    return local(others).allMatch(GroupQuotas::knowsUse) && elsewhere.knows(others)
        ? Optional.of(sum(account, others))
        : Optional.empty();
  }

  private Stream<GroupQuotas> local(List<String> others) {
    return own.entrySet().stream()
        .filter(group -> !others.contains(group.getKey()))
        .map(Map.Entry::getValue);
  }

  /** What is not known counts as nothing, so that a zone that is cut off serves its buckets. */
  private QuotaUse sum(String account, List<String> others) {
    return local(others)
        .map(group -> group.useOf(account))
        .reduce(elsewhere.of(account, others), QuotaUse::plus);
  }

  /** The quotas of all accounts and of this node's buckets, with the use that is enforced. */
  public List<QuotaState> states() {
    var others = remote.get();
    var states = new ArrayList<QuotaState>();
    local(others).forEach(group -> states.addAll(group.limited()));
    accounts
        .get()
        .forEach(
            (id, quota) ->
                states.add(new QuotaState(GroupQuotas.ACCOUNT, id, quota, sum(id, others))));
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
