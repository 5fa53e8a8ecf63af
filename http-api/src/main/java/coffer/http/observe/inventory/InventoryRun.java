package coffer.http.observe.inventory;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.observe.delivery.DeliveredObjects;
import coffer.http.s3.configuration.InventoryConfiguration;
import coffer.kms.ring.Bookmarks;
import coffer.kms.ring.KeyRing;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketWalk;
import coffer.store.bucket.Buckets;
import coffer.store.object.Objects;
import coffer.worker.CrashCounts;
import coffer.worker.Worker;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The delivery of due inventory reports: one for each day, or for each week from Sunday on, in UTC.
 * A report that is there, from whatever node, is not written again. Large reports take turns, a
 * file each, and save their drafts, so that they go on after a restart or on another node. For one
 * thread; blocks.
 */
public final class InventoryRun {
  private static final Logger LOG = LoggerFactory.getLogger(InventoryRun.class);

  /** An older draft is given up, since its first rows say little about the bucket by now. */
  private static final Duration DRAFT_AGE_MAX = Duration.ofDays(7);

  private final Buckets buckets;
  private final Objects objects;
  private final DeliveredObjects delivered;
  private final Supplier<Set<String>> accounts;
  private final Predicate<Bucket> ours;
  private final Bookmarks<ReportDraft> drafts;
  private final CrashCounts crashes;
  private final InventoryReport.Limits limits;

  /** The beginning of the last period that has its report, by {@link Order#name}. */
  private final Map<String, LocalDate> done = new HashMap<>();

  private final Set<String> failing = new HashSet<>();

  /** One configuration of a bucket. */
  private record Order(Bucket source, InventoryConfiguration configuration) {
    String name() {
      return source.id() + "/" + configuration.id();
    }
  }

  /** A report that has files, and lacks more. */
  private record Begun(Order order, InventoryReport report, ReportDraft draft) {}

  /**
   * @param ours the buckets that this node is responsible for now
   * @param ring keeps the drafts of reports
   */
  public InventoryRun(
      Buckets buckets,
      Objects objects,
      DeliveredObjects delivered,
      Supplier<Set<String>> accounts,
      Predicate<Bucket> ours,
      KeyRing ring,
      CrashCounts crashes) {
    this(
        buckets,
        objects,
        delivered,
        accounts,
        ours,
        Optional.of(ring),
        crashes,
        InventoryReport.Limits.USUAL);
  }

  InventoryRun(
      Buckets buckets,
      Objects objects,
      DeliveredObjects delivered,
      Supplier<Set<String>> accounts,
      Predicate<Bucket> ours,
      Optional<KeyRing> ring,
      CrashCounts crashes,
      InventoryReport.Limits limits) {
    this.buckets = buckets;
    this.objects = objects;
    this.delivered = delivered;
    this.accounts = accounts;
    this.ours = ours;
    this.drafts = new Bookmarks<>(ring, "inventory", ReportDraft.class);
    this.crashes = crashes;
    this.limits = limits;
  }

  /** Writes the reports that are due; one that fails is left for the next run. */
  public void run(Instant now) {
    var begun = new ArrayDeque<Begun>();
    var unordered = new HashSet<>(drafts.names());
    unordered.addAll(done.keySet());
    unordered.addAll(failing);
    Consumer<Order> start =
        order -> {
          unordered.remove(order.name());
          attempt(order, () -> begin(order, now).flatMap(this::advance)).ifPresent(begun::add);
        };
    forEachOrder(BucketKind.GENERAL_PURPOSE, start);
    try {
      forEachOrder(BucketKind.DIRECTORY, start);
    } catch (CompletionException zoneIsDown) {
      LOG.warn("the inventories of directory buckets have to wait: {}", Reason.of(zoneIsDown));
      unordered.clear();
    }
    for (var name : unordered) {
      drafts.remove(name);
      done.remove(name);
      failing.remove(name);
    }
    while (!begun.isEmpty()) {
      var next = begun.remove();
      attempt(next.order(), () -> isOrdered(next.order()) ? advance(next) : Optional.empty())
          .ifPresent(begun::add);
    }
  }

  private void forEachOrder(BucketKind kind, Consumer<Order> use) {
    var known = accounts.get();
    BucketWalk.of(buckets, kind)
        .forEach(
            outline ->
                known.contains(outline.account())
                    && outline.document(InventoryConfiguration.NAME).isPresent(),
            bucket -> orders(bucket).forEach(use));
  }

  private static Stream<Order> orders(Bucket bucket) {
    return bucket.document(InventoryConfiguration.NAME).stream()
        .flatMap(document -> InventoryConfiguration.of(bucket).stream())
        .filter(InventoryConfiguration::enabled)
        .map(configuration -> new Order(bucket, configuration));
  }

  private boolean isOrdered(Order order) {
    return get(buckets.find(order.source().name())).stream()
        .flatMap(InventoryRun::orders)
        .anyMatch(
            now ->
                now.name().equals(order.name()) && now.configuration.equals(order.configuration));
  }

  private Optional<Begun> attempt(Order order, Supplier<Optional<Begun>> step) {
    if (!ours.test(order.source()) || Thread.currentThread().isInterrupted()) {
      return Optional.empty();
    }
    var work = order.name() + InventoryConfiguration.document(List.of(order.configuration()));
    try (var attempt = crashes.begin(work, "an inventory of bucket " + order.source().name())) {
      var begun = step.get();
      attempt.progressed();
      failing.remove(order.name());
      return begun;
    } catch (RuntimeException failed) {
      Worker.recordFailure(failed);
      if (failing.add(order.name())) {
        LOG.warn(
            "inventory {} of bucket {} cannot be delivered, trying again: {}",
            order.configuration().id(),
            order.source().name(),
            Reason.of(failed));
      }
      return Optional.empty();
    }
  }

  /** The saved draft, or a new one; empty if the period has its report. */
  private Optional<Begun> begin(Order order, Instant now) {
    var configuration = order.configuration();
    var period = period(configuration, now);
    if (period.equals(done.get(order.name()))) {
      return Optional.empty();
    }
    var report =
        new InventoryReport(
            objects, delivered, order.source(), target(configuration), configuration, limits);
    if (report.existsSince(period)) {
      done.put(order.name(), period);
      drafts.remove(order.name());
      return Optional.empty();
    }
    var draft =
        drafts
            .find(order.name())
            .filter(saved -> saved.order().equals(report.order()))
            .filter(saved -> saved.startMillis() > now.minus(DRAFT_AGE_MAX).toEpochMilli())
            .orElseGet(() -> ReportDraft.empty(report.order(), now.toEpochMilli()));
    return Optional.of(new Begun(order, report, draft));
  }

  /** Adds a file, and the manifest after the last one; empty then. */
  private Optional<Begun> advance(Begun begun) {
    var order = begun.order();
    var report = begun.report();
    Worker.recordPosition("bucket " + order.source().name());
    var draft = get(report.addFile(begun.draft()));
    if (!draft.hasAllRows()) {
      drafts.save(order.name(), draft);
      return Optional.of(new Begun(order, report, draft));
    }
    if (!report.hasFiles(draft)) {
      drafts.remove(order.name());
      throw new IllegalStateException("some of its files were deleted before it was complete");
    }
    get(report.finish(draft));
    drafts.remove(order.name());
    done.put(
        order.name(), period(order.configuration(), Instant.ofEpochMilli(draft.startMillis())));
    LOG.info(
        "delivered inventory {} of bucket {}", order.configuration().id(), order.source().name());
    return Optional.empty();
  }

  static LocalDate period(InventoryConfiguration configuration, Instant now) {
    var today = now.atOffset(ZoneOffset.UTC).toLocalDate();
    return configuration.weekly()
        ? today.with(TemporalAdjusters.previousOrSame(DayOfWeek.SUNDAY))
        : today;
  }

  private Bucket target(InventoryConfiguration configuration) {
    var target = configuration.target();
    return get(buckets.find(target.bucket().orElse("")))
        .filter(bucket -> target.account().orElse(bucket.account()).equals(bucket.account()))
        .orElseThrow(
            () -> new S3Exception(S3Error.NoSuchBucket, "the destination bucket does not exist"));
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
