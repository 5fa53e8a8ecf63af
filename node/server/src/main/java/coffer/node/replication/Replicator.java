package coffer.node.replication;

import coffer.outbound.TargetNetwork;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.event.Backlog;
import coffer.store.event.Entry;
import coffer.store.event.EventDocuments;
import coffer.store.event.OutboxCursor;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.object.Objects;
import coffer.store.replication.DestinationOwners;
import coffer.store.replication.LocalReplicas;
import coffer.store.replication.Outcome;
import coffer.store.replication.Progress;
import coffer.store.replication.ProgressRows;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.SourceAccess;
import coffer.store.replication.StrandedBuckets;
import coffer.worker.CrashCounts;
import coffer.worker.CrashCounts.Attempt;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.stream.Materializer;

/**
 * Keeps a {@link Lane} running for each outbox of a site that has work, while this node leads. A
 * lane knows one state of its site and its bucket, and is replaced when either changes.
 */
public final class Replicator implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration STOP = Duration.ofSeconds(2);
  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

  /** Also the pause of a node without sites and lanes, unless an entry is added. */
  private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(3);

  /** The entries in memory: for one lane, and for all together unless there are very many. */
  private static final int WINDOW_MAX = 256;

  private static final int WINDOWS_MAX = 8192;

  /**
   * What replication uses of its node.
   *
   * @param secrets opens the secret access key of a site
   * @param isOwnNode whether an id is that of a node of this store
   * @param outages takes an outbox and the reason why it is held up; must not block
   */
  public record Parts(
      Outboxes outboxes,
      Targets<Site> sites,
      Function<Site, String> secrets,
      TargetNetwork network,
      Buckets buckets,
      Objects objects,
      BiFunction<Bucket, Outcome, CompletionStage<?>> outcomes,
      ProgressRows progress,
      StrandedBuckets stranded,
      DestinationOwners owners,
      SourceAccess access,
      LocalReplicas replicas,
      Predicate<String> isOwnNode,
      BiConsumer<String, String> outages,
      CrashCounts crashes,
      Materializer streams) {
    /** Claims a bucket of a site for an account; false if another account has it. Blocks. */
    public boolean claim(Site site, String bucket, String account) {
      return Waits.of(owners.claim(site, bucket, account));
    }
  }

  private record Budget(long bytesPerSecond, SiteBudget shared) {}

  private final Parts parts;
  private final BooleanSupplier paused;
  private final Runnable beforeLeading;
  private final Map<String, Lane> lanes = new ConcurrentHashMap<>();
  private final Map<String, Budget> budgets = new HashMap<>();
  private final Outboxes.Registration registration;
  private final Worker worker;
  private long searchedAt = System.nanoTime();
  private long cleanedAt = System.nanoTime();
  private boolean isLeading;

  /**
   * @param paused whether nothing may be sent; never blocks
   * @param beforeLeading runs each time this node has become the leader, before it sends anything;
   *     may block, and is repeated if it fails
   */
  public Replicator(Parts parts, BooleanSupplier paused, Runnable beforeLeading, Workers workers) {
    this.beforeLeading = beforeLeading;
    this.paused = paused;
    this.parts = parts;
    worker = workers.add("replication", this::run).retrying(INTERVAL).quietly();
    registration = parts.outboxes().onAdded(this::entriesAdded);
    worker.wakeIn(INTERVAL);
  }

  private void entriesAdded(String outbox) {
    if (outbox.startsWith(Site.KIND)) {
      Optional.ofNullable(lanes.get(outbox))
          .ifPresentOrElse(Lane::wake, () -> worker.wakeIn(INTERVAL));
    }
  }

  private Duration run() {
    long now = System.nanoTime();
    boolean searches = now - searchedAt >= SEARCH_INTERVAL.toNanos();
    searchedAt = searches ? now : searchedAt;
    review(searches);
    if (now - cleanedAt >= CLEANUP_INTERVAL.toNanos() && parts.outboxes().leads()) {
      cleanedAt = now;
      forgetDeletedRules();
      forgetDeletedBuckets();
    }
    return lanes.isEmpty() && parts.sites().list(Site.KIND).isEmpty() ? SEARCH_INTERVAL : INTERVAL;
  }

  private void review(boolean searches) {
    boolean leads = parts.outboxes().leads();
    lanes.values().removeIf(Lane::hasEnded);
    budgets.keySet().retainAll(lanes.keySet().stream().map(Outboxes::targetOf).toList());
    if (!leads) {
      lanes.values().forEach(Lane::stop);
      isLeading = false;
      return;
    }
    if (!isLeading) {
      beforeLeading.run();
      isLeading = true;
    }
    var due = new HashSet<>(lanes.keySet());
    Waits.of(parts.outboxes().backlogs()).stream()
        .filter(backlog -> backlog.entries() > 0 || backlog.dropped() > backlog.settled())
        .map(Backlog::outbox)
        .filter(outbox -> outbox.startsWith(Site.KIND))
        .forEach(due::add);
    parts.progress().all().stream()
        .filter(Progress::isResyncing)
        .forEach(of -> due.add(of.outbox()));
    if (searches) {
      parts.stranded().names().stream().flatMap(this::dueToSearch).forEach(due::add);
    }
    if (paused.getAsBoolean()) {
      lanes.values().forEach(Lane::stop);
      due.forEach(
          outbox -> parts.outages().accept(outbox, "the store is paused: see coffer resume"));
      return;
    }
    for (var outbox : due) {
      try {
        reviewLane(outbox, Math.clamp(WINDOWS_MAX / due.size(), 2, WINDOW_MAX));
      } catch (RuntimeException failure) {
        Worker.recordFailure(failure);
        parts.outages().accept(outbox, Reason.of(failure));
      }
    }
  }

  /** The outboxes of a bucket's rules that have yet to search it. */
  private Stream<String> dueToSearch(String name) {
    return Waits.of(parts.buckets().find(name)).stream()
        .flatMap(
            bucket ->
                ReplicationConfiguration.of(bucket).stream()
                    .flatMap(configuration -> configuration.rules().stream())
                    .map(rule -> parts.progress().of(bucket, rule.outbox(name)))
                    .filter(progress -> parts.stranded().dueSearch(bucket, progress).isPresent()))
        .map(Progress::outbox);
  }

  private void reviewLane(String outbox, int window) {
    var running = lanes.get(outbox);
    if (running != null) {
      running.resize(window);
      running.review();
      return;
    }
    var target = Outboxes.targetOf(outbox);
    var site = parts.sites().find(target);
    if (site.isEmpty() && !target.equals(Site.KIND + Site.LOCAL)) {
      return;
    }
    var bucket = bucketOf(outbox);
    if (bucket.flatMap(ReplicationConfiguration::of).isEmpty()) {
      discard(outbox);
    } else if (site.filter(found -> !found.target().admits(bucket.orElseThrow().account()))
        .isPresent()) {
      parts.outages().accept(outbox, "the bucket's account may no longer use this site");
    } else if (ruleOf(outbox, bucket.orElseThrow()).filter(own -> !own.enabled()).isEmpty()) {
      var attempt = begin(outbox, bucket.orElseThrow(), site);
      Lane lane;
      try {
        lane = lane(outbox, bucket.orElseThrow(), site, attempt);
      } catch (RuntimeException failure) {
        attempt.close();
        throw failure;
      }
      lane.resize(window);
      lanes.put(outbox, lane);
      lane.start();
    }
  }

  private Attempt begin(String outbox, Bucket bucket, Optional<Targets.Versioned<Site>> site) {
    var work =
        "%s/%s/%d/%d"
            .formatted(
                outbox,
                bucket.id(),
                bucket.document(EventDocuments.REPLICATION).hashCode(),
                site.map(Targets.Versioned::version).orElse(0L));
    return parts.crashes().begin(work, "a replication rule of bucket " + bucket.name());
  }

  /**
   * @param site empty for a destination in this store
   */
  private Lane lane(
      String outbox, Bucket bucket, Optional<Targets.Versioned<Site>> site, Attempt attempt) {
    var target = Outboxes.targetOf(outbox);
    var budget = budget(target, site.map(found -> found.target().bytesPerSecond()).orElse(0L));
    var link =
        site.map(Targets.Versioned::target)
            .map(
                to ->
                    new Link(
                        to,
                        parts.secrets().apply(to),
                        parts.network(),
                        budget.rate(),
                        parts.isOwnNode()));
    var source = new LocalBucket(bucket, parts.objects());
    var route =
        new Route(
            target.substring(Site.KIND.length()),
            source,
            ReplicationConfiguration.of(bucket).orElseThrow(),
            ruleOf(outbox, bucket),
            (rule, key, version) ->
                parts.access().reader(bucketOf(outbox).orElseThrow(), rule, key, version),
            new Receivers(rule -> receiver(link, source, rule)),
            budget,
            parts.streams());
    BooleanSupplier isCurrent =
        () ->
            parts
                    .sites()
                    .find(target)
                    .map(Targets.Versioned::version)
                    .equals(site.map(Targets.Versioned::version))
                && bucketOf(outbox).filter(now -> hasSameRules(now, bucket)).isPresent();
    return new Lane(parts, outbox, route, link, isCurrent, attempt);
  }

  private Receiver receiver(Optional<Link> link, LocalBucket source, ReplicationRule rule) {
    if (link.isEmpty()) {
      return new CofferReceiver(new SameStore(parts, rule), source::isCurrent);
    }
    var to = rule.destination();
    if (!parts.claim(link.get().site(), to.bucket(), source.bucket().account())) {
      throw new IllegalStateException(DestinationOwners.refusal(to));
    }
    return Receiver.at(
        new SiteBucket(link.get(), to.bucket()), source.bucket().name(), source::isCurrent);
  }

  private SiteBudget budget(String target, long bytesPerSecond) {
    var known = budgets.get(target);
    if (known == null || known.bytesPerSecond() != bytesPerSecond) {
      known = new Budget(bytesPerSecond, new SiteBudget(bytesPerSecond));
      budgets.put(target, known);
    }
    return known.shared();
  }

  private static boolean hasSameRules(Bucket one, Bucket other) {
    return one.id().equals(other.id())
        && one.document(EventDocuments.REPLICATION)
            .equals(other.document(EventDocuments.REPLICATION));
  }

  /** The entries are read before the bucket, so none is of a configuration that is just put. */
  private void discard(String outbox) {
    var backlog = Waits.of(parts.outboxes().backlog(outbox));
    var entries = Waits.of(parts.outboxes().read(outbox, new OutboxCursor(), Outboxes.BATCH_MAX));
    var bucket = bucketOf(outbox);
    if (bucket.flatMap(ReplicationConfiguration::of).isEmpty()
        && bucket.map(found -> Waits.of(parts.stranded().mark(found))).orElse(true)) {
      Waits.of(parts.outboxes().remove(outbox, entries.stream().map(Entry::sequence).toList()));
      Waits.of(parts.outboxes().settle(outbox, backlog.dropped()));
      forgetDeletedRules();
    }
  }

  private void forgetDeletedRules() {
    for (var progress : parts.progress().all()) {
      if (bucketOf(progress.outbox())
          .filter(bucket -> bucket.id().equals(progress.bucketId()))
          .flatMap(bucket -> ruleOf(progress.outbox(), bucket))
          .isEmpty()) {
        Waits.of(parts.progress().delete(progress));
      }
    }
  }

  private void forgetDeletedBuckets() {
    for (var name : parts.stranded().names()) {
      Waits.of(parts.stranded().forgetUnlessOf(name, Waits.of(parts.buckets().find(name))));
    }
  }

  private Optional<Bucket> bucketOf(String outbox) {
    int from = outbox.indexOf('#') + 1;
    return Waits.of(parts.buckets().find(outbox.substring(from, outbox.indexOf('/', from))));
  }

  private static Optional<ReplicationRule> ruleOf(String outbox, Bucket bucket) {
    return ReplicationConfiguration.of(bucket).stream()
        .flatMap(configuration -> configuration.rules().stream())
        .filter(rule -> rule.outbox(bucket.name()).equals(outbox))
        .findFirst();
  }

  @Override
  public void close() {
    registration.close();
    worker.close();
    worker.awaitEnd(STOP);
    lanes.values().forEach(Lane::stop);

    lanes.values().forEach(lane -> lane.awaitEnd(STOP));
  }
}
