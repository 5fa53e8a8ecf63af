package coffer.node.backup.replication;

import coffer.kms.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.event.Backlog;
import coffer.store.event.Entry;
import coffer.store.event.EventDocuments;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.object.Objects;
import coffer.store.replication.Outcome;
import coffer.store.replication.Progress;
import coffer.store.replication.ProgressRows;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.StrandedBuckets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link Lane} running for each outbox of a site that has work, while this node leads. A
 * lane knows one state of its site and its bucket, and is replaced when either changes.
 */
public final class Replicator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replicator.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration STOP = Duration.ofSeconds(2);
  private static final int REVIEWS_PER_SEARCH = 6;
  private static final int REVIEWS_PER_CLEANUP = 120;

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
      Buckets buckets,
      Objects objects,
      BiFunction<Bucket, Outcome, CompletionStage<?>> outcomes,
      ProgressRows progress,
      StrandedBuckets stranded,
      Predicate<String> isOwnNode,
      BiConsumer<String, String> outages,
      Materializer streams) {}

  private record OpenLink(long version, Link link) {}

  private final Parts parts;
  private final Map<String, Lane> lanes = new ConcurrentHashMap<>();
  private final Map<String, OpenLink> links = new ConcurrentHashMap<>();
  private final Outboxes.Registration registration;
  private final Thread thread;

  public Replicator(Parts parts) {
    this.parts = parts;
    registration =
        parts
            .outboxes()
            .onAdded(outbox -> Optional.ofNullable(lanes.get(outbox)).ifPresent(Lane::wake));
    thread = Thread.ofPlatform().name("coffer-replication").daemon().start(this::run);
  }

  private void run() {
    for (long round = 1; !Thread.currentThread().isInterrupted(); round++) {
      try {
        Waits.pause(INTERVAL);
        review(round % REVIEWS_PER_SEARCH == 0);
        if (round % REVIEWS_PER_CLEANUP == 0 && parts.outboxes().leads()) {
          forgetDeletedRules();
          forgetDeletedBuckets();
        }
      } catch (RuntimeException failure) {
        LOG.debug("replication was not reviewed: {}", Reason.of(failure));
      }
    }
  }

  private void review(boolean searches) {
    boolean leads = parts.outboxes().leads();
    lanes.values().removeIf(Lane::hasEnded);
    for (var target : List.copyOf(links.keySet())) {
      reviewLink(target, leads);
    }
    if (!leads) {
      return;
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
    for (var outbox : due) {
      try {
        reviewLane(outbox, Math.clamp(WINDOWS_MAX / due.size(), 2, WINDOW_MAX));
      } catch (RuntimeException failure) {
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

  private void reviewLink(String target, boolean leads) {
    var open = links.get(target);
    if (open == null || leads && isCurrent(open) && !open.link().isStalled()) {
      return;
    }
    boolean stalled = open.link().isStalled();
    lanes.forEach(
        (outbox, lane) -> {
          if (Outboxes.targetOf(outbox).equals(target)) {
            lane.stop();
            if (stalled) {
              lane.interrupted("it has taken no data for " + Link.STALL.toSeconds() + " seconds");
            }
          }
        });
    open.link().close();
    links.remove(target);
  }

  private void reviewLane(String outbox, int window) {
    var bucket = bucketOf(outbox);
    var running = lanes.get(outbox);
    if (running != null) {
      running.resize(window);
      if (bucket.filter(now -> hasSameRules(now, running.bucket())).isEmpty()) {
        running.stop();
      }
      return;
    }
    var site = parts.sites().find(Outboxes.targetOf(outbox));
    if (site.isEmpty()) {
      return;
    }
    var configuration = bucket.flatMap(ReplicationConfiguration::of);
    if (configuration.isEmpty()) {
      discard(outbox);
      return;
    }
    var rule = ruleOf(outbox, bucket.orElseThrow());
    if (!site.get().target().admits(bucket.get().account())) {
      parts.outages().accept(outbox, "the bucket's account may no longer use this site");
    } else if (rule.filter(own -> !own.enabled()).isEmpty()) {
      var open = link(site.get());
      BooleanSupplier isCurrent =
          () ->
              isCurrent(open)
                  && bucketOf(outbox).filter(now -> hasSameRules(now, bucket.get())).isPresent();
      var lane =
          new Lane(parts, open.link(), outbox, bucket.get(), configuration.get(), rule, isCurrent);
      lane.resize(window);
      lanes.put(outbox, lane);
      lane.start();
    }
  }

  private static boolean hasSameRules(Bucket one, Bucket other) {
    return one.id().equals(other.id())
        && one.document(EventDocuments.REPLICATION)
            .equals(other.document(EventDocuments.REPLICATION));
  }

  /** The entries are read before the bucket, so none is of a configuration that is just put. */
  private void discard(String outbox) {
    var backlog = Waits.of(parts.outboxes().backlog(outbox));
    var entries = Waits.of(parts.outboxes().read(outbox, 0, Outboxes.BATCH_MAX));
    var bucket = bucketOf(outbox);
    if (bucket.flatMap(ReplicationConfiguration::of).isEmpty()
        && bucket.map(found -> Waits.of(parts.stranded().mark(found))).orElse(true)) {
      Waits.of(parts.outboxes().remove(outbox, entries.stream().map(Entry::sequence).toList()));
      Waits.of(parts.outboxes().settle(outbox, backlog.dropped()));
      forgetDeletedRules();
    }
  }

  private boolean isCurrent(OpenLink open) {
    return parts
        .sites()
        .find(open.link().site().id())
        .filter(site -> site.version() == open.version())
        .isPresent();
  }

  private OpenLink link(Targets.Versioned<Site> site) {
    var target = site.target();
    return links.computeIfAbsent(
        target.id(),
        id ->
            new OpenLink(
                site.version(),
                new Link(target, parts.secrets().apply(target), parts.isOwnNode())));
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
    thread.interrupt();
    Waits.on(() -> thread.join(STOP));
    lanes.values().forEach(Lane::stop);
    links.values().forEach(open -> open.link().close());
    lanes.values().forEach(lane -> lane.awaitEnd(STOP));
  }
}
