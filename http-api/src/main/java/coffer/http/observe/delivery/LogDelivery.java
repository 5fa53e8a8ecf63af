package coffer.http.observe.delivery;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.observe.accesslog.AccessLine;
import coffer.http.observe.accesslog.AccessRecord;
import coffer.http.observe.delivery.DeliveredObjects.Origin;
import coffer.http.observe.delivery.LogBuffers.Batch;
import coffer.http.observe.delivery.LogBuffers.Source;
import coffer.http.s3.access.DeliveryAccess;
import coffer.http.s3.acl.AclBody;
import coffer.http.s3.configuration.LoggingConfiguration;
import coffer.http.s3.operation.GeneratedBody;
import coffer.http.server.CompletedExchange;
import coffer.http.server.ExchangeListener;
import coffer.http.wire.RequestFacts.DeletedKey;
import coffer.http.wire.RequestFacts.LoggedBucket;
import coffer.http.wire.S3Request;
import coffer.logfile.LogQueue;
import coffer.stage.Reason;
import coffer.store.ClockLead;
import coffer.store.acl.BucketAcl;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.object.Expiry;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The delivery of access logs to the buckets that {@code PutBucketLogging} names. Each node
 * delivers those of the requests that it answered, at an interval or when there are enough for an
 * object. Until then the lines are in memory only: a crash loses them, as S3 permits ("best
 * effort"). Requests never wait. Coffer's own writes are no requests, so a bucket may log to
 * itself. Deletions by lifecycle rules are logged by the node that carries out the rules.
 */
public final class LogDelivery implements ExchangeListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogDelivery.class);
  private static final int QUEUE_RECORDS_MAX = 8192;
  private static final int OBJECT_BYTES = 4 << 20;
  private static final long WAITING_BYTES_MAX = 32L << 20;

  /** Look-ups of buckets for refused requests in one batch, since anybody can send such. */
  private static final int LOOKUPS_MAX = 32;

  private static final Duration STOP_MAX = Duration.ofSeconds(8);
  private static final long LAST_LOOKUPS_SECONDS = 2;
  private final Buckets buckets;
  private final DeliveredObjects objects;
  private final String region;
  private final InstantSource clock;
  private final LogBuffers buffers = new LogBuffers(OBJECT_BYTES, WAITING_BYTES_MAX);
  private final AtomicLong lost = new AtomicLong();
  private final LogQueue<Entry> queue;
  private final Queue<Batch> full = new ConcurrentLinkedQueue<>();
  private final Duration interval;
  private final Worker worker;
  private long dueNanos;
  private Duration lead = Duration.ZERO;

  /** Ends the look-ups at a stop, since each takes ten seconds while the index has no quorum. */
  private final CompletableFuture<Optional<Bucket>> stopping = new CompletableFuture<>();

  /** Only the thread of deliveries uses it. */
  private final Set<Route> failing = new HashSet<>();

  /** A bucket with one configuration of its logging. */
  private record Route(String bucket, String xml) {
    static Route of(Batch batch) {
      return new Route(batch.source().bucket(), batch.source().xml());
    }
  }

  /** A request to be logged, with its bucket if that has been looked up. */
  private record Entry(
      AccessRecord record, Optional<LoggedBucket> bucket, List<DeletedKey> deleted) {}

  /**
   * @param region of the buckets
   * @param interval between two deliveries
   */
  public LogDelivery(
      Buckets buckets,
      DeliveredObjects objects,
      String region,
      Duration interval,
      InstantSource clock,
      Workers workers) {
    this.buckets = buckets;
    this.objects = objects;
    this.region = region;
    this.clock = clock;
    this.interval = interval;
    dueNanos = System.nanoTime() + interval.toNanos();
    worker = workers.add("log delivery", this::deliverDue).atStop(this::deliverLast);
    queue = new LogQueue<>("log delivery", QUEUE_RECORDS_MAX, this::write);
    objects.onExpiry(this::expired);
    worker.wakeIn(interval);
  }

  static String unique() {
    return HexFormat.of().withUpperCase().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  @Override
  public boolean wantsEnd(S3Request request, int status) {
    var facts = request.facts();
    return facts.logged().isPresent()
        || status >= 400 && facts.bucketAccount().isEmpty() && request.bucket().isPresent();
  }

  @Override
  public void end(CompletedExchange exchange) {
    var facts = exchange.request().facts();
    queue.offer(new Entry(AccessRecord.of(exchange), facts.logged(), facts.deleted()));
  }

  /** Logs what a lifecycle rule has done, as S3 does. */
  private void expired(Expiry expiry) {
    var bucket = expiry.bucket();
    bucket
        .document(LoggingConfiguration.NAME)
        .ifPresent(
            xml ->
                queue.offer(
                    new Entry(
                        AccessRecord.of(expiry, clock.instant(), unique()),
                        Optional.of(new LoggedBucket(bucket.name(), bucket.account(), xml)),
                        List.of())));
  }

  private void write(List<Entry> entries) {
    var found = new HashMap<String, Optional<Bucket>>();
    for (var entry : entries) {
      entry
          .bucket()
          .ifPresentOrElse(
              bucket -> {
                write(entry.record(), bucket);
                entry.deleted().forEach(key -> write(entry.record().of(key), bucket));
              },
              () -> refused(found, entry.record()));
    }
  }

  /** Logs a request that was refused before its bucket was looked up, such as an unsigned one. */
  private void refused(Map<String, Optional<Bucket>> found, AccessRecord record) {
    var name = record.target().bucket().orElseThrow();
    if (!found.containsKey(name) && found.size() < LOOKUPS_MAX) {
      found.put(name, find(name));
    }
    found
        .getOrDefault(name, Optional.empty())
        .ifPresent(
            bucket ->
                bucket
                    .document(LoggingConfiguration.NAME)
                    .ifPresent(
                        xml ->
                            write(
                                record.ownedBy(bucket.account()),
                                new LoggedBucket(name, bucket.account(), xml))));
  }

  private Optional<Bucket> find(String name) {
    try {
      return buckets
          .find(name)
          .applyToEither(stopping, found -> found)
          .toCompletableFuture()
          .join();
    } catch (RuntimeException unavailable) {
      return Optional.empty();
    }
  }

  private void write(AccessRecord record, LoggedBucket bucket) {
    var day = record.time().atOffset(ZoneOffset.UTC).toLocalDate();
    var source = new Source(bucket.name(), bucket.account(), bucket.loggingXml(), day);
    if (!buffers.add(source, AccessLine.of(record))) {
      lost.incrementAndGet();
    }
    buffers
        .takeFull(source, clock.instant())
        .ifPresent(
            batch -> {
              full.add(batch);
              worker.wake();
            });
  }

  private Duration deliverDue() {
    deliverFull();
    // An advance of a lab's clock ends the interval too.
    var presentLead = ClockLead.of(clock).present();
    if (System.nanoTime() - dueNanos >= 0 || !presentLead.equals(lead)) {
      lead = presentLead;
      deliverAll();
      dueNanos = System.nanoTime() + interval.toNanos();
    }
    return Duration.ofNanos(dueNanos - System.nanoTime());
  }

  private void deliverFull() {
    for (var batch = full.poll(); batch != null; batch = full.poll()) {
      deliver(batch);
    }
  }

  /** A route that fails is not tried again in the same round, however much waits for it. */
  private void deliverAll() {
    var failed = new HashSet<Route>();
    for (var batch : buffers.takeAll(clock.instant())) {
      if (failed.contains(Route.of(batch))) {
        buffers.failed(batch);
      } else if (!deliver(batch)) {
        failed.add(Route.of(batch));
      }
    }
  }

  /** Keeps the lines after any failure, even a refusal: a policy can be repaired. */
  private boolean deliver(Batch batch) {
    var target = "";
    try {
      var to = LoggingConfiguration.parse(batch.source().xml()).orElseThrow();
      target = to.bucket();
      store(batch, to);
      buffers.delivered(batch);
      failing.remove(Route.of(batch));
      return true;
    } catch (RuntimeException failed) {
      buffers.failed(batch);
      Worker.recordFailure(failed);
      if (failing.add(Route.of(batch))) {
        LOG.warn(
            "the access logs of bucket {} cannot be delivered to bucket {} and wait in memory: {}",
            batch.source().bucket(),
            target,
            Reason.of(failed));
      }
      return false;
    }
  }

  private void store(Batch batch, LoggingConfiguration to) {
    var source = batch.source();
    var target =
        buckets
            .find(to.bucket())
            .toCompletableFuture()
            .join()
            .filter(found -> found.account().equals(source.account()))
            .orElseThrow(
                () -> new S3Exception(S3Error.NoSuchBucket, "the account has no such bucket"));
    var stored = new HashMap<>(BucketAcl.ofGrants(target, AclBody.grants(to.grants())));
    stored.put("content-type", "text/plain");
    var place = source.account() + "/" + region + "/" + source.bucket();
    objects
        .store(
            target,
            LogKeys.of(to, place, source.day(), batch.taken(), batch.unique()),
            stored,
            Map.of(),
            GeneratedBody.of(batch.lines()),
            new Origin(DeliveryAccess.LOGGING, "arn:aws:s3:::" + source.bucket(), source.account()))
        .toCompletableFuture()
        .join();
  }

  private void deliverLast() {
    deliverFull();
    deliverAll();
    long left = undelivered();
    if (left > 0) {
      lost.addAndGet(left);
      LOG.warn("access log lines lost because they could not be delivered: {}", left);
    }
  }

  /** Number of requests whose log lines were lost. */
  public long lost() {
    return lost.get() + queue.lost() + buffers.displacedRecords();
  }

  /** Number of log lines that wait because their delivery has failed. */
  public long undelivered() {
    return buffers.failedRecords();
  }

  /** Delivers what is there. */
  @Override
  public void close() {
    stopping.completeOnTimeout(Optional.empty(), LAST_LOOKUPS_SECONDS, TimeUnit.SECONDS);
    queue.close();
    worker.stop();
    if (!worker.awaitEnd(STOP_MAX)) {
      LOG.warn("some access logs were not delivered before the shutdown");
      worker.close();
    }
  }
}
