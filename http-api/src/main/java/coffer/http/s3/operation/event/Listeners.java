package coffer.http.s3.operation.event;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.event.Entry;
import coffer.store.event.NotificationRule.Selection;
import coffer.store.event.Outboxes;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The clients that listen to buckets on this node. Each sees the events that its {@link Feed}
 * reports. One that would miss some, or may no longer have them, has its stream ended.
 */
public final class Listeners implements AutoCloseable {
  /** How often {@link #review} is due. */
  public static final Duration REVIEW_INTERVAL = Duration.ofSeconds(5);

  static final int OF_NODE_MAX = 256;
  static final int OF_ACCOUNT_MAX = 64;

  /** Room for the events of two DeleteObjects, which arrive at once. */
  static final int WAITING_MAX = 2048;

  /** For all listeners together; beyond it the one that is furthest behind goes. */
  private static final int ALL_WAITING_MAX = 16 * WAITING_MAX;

  /**
   * What a client asks for.
   *
   * @param account of the caller
   * @param permitted whether the caller may still listen to the bucket as it is now
   */
  record Request(Bucket bucket, String account, Selection selection, Predicate<Bucket> permitted) {
    /** A listener stays for long, and must not keep the bucket's documents in memory. */
    Request withOutline() {
      return new Request(bucket.outline(), account, selection, permitted);
    }
  }

  /** See {@link Outboxes#follow}. */
  @FunctionalInterface
  public interface Feed {
    Outboxes.Registration follow(String outbox, Consumer<Entry> listener);

    /** The feed of a bucket's events, which misses none that is made after it has completed. */
    default CompletionStage<Feed> of(Bucket bucket) {
      return CompletableFuture.completedStage(this);
    }
  }

  private record Listener(Request request, BoundedSourceQueue<Entry> queue) {}

  private final Buckets buckets;
  private final Feed feed;
  private final ListenerLease lease;
  private final Set<Listener> open = ConcurrentHashMap.newKeySet();

  /** The names of the buckets, by id, that have listeners here or the lease of former ones. */
  private final Map<String, String> leased = new ConcurrentHashMap<>();

  public Listeners(Buckets buckets, Feed feed, Clock clock) {
    this.buckets = buckets;
    this.feed = feed;
    this.lease = new ListenerLease(buckets, clock);
  }

  /** The events from the start of the stream on. Fails with SlowDown if too many listen. */
  CompletionStage<Source<Entry, NotUsed>> listen(Request request) {
    if (!hasRoomFor(request)) {
      throw new S3Exception(
          S3Error.SlowDown,
          "A node serves at most %d listeners, and %d of one account."
              .formatted(OF_NODE_MAX, OF_ACCOUNT_MAX));
    }
    var bucket = request.bucket();
    var kept = request.withOutline();
    return lease
        .renew(bucket)
        .thenCompose(_ -> feed.of(bucket))
        .thenApply(
            ofBucket ->
                Source.<Entry>queue(WAITING_MAX)
                    .watchTermination(Keep.both())
                    .mapMaterializedValue(
                        stream ->
                            start(new Listener(kept, stream.first()), ofBucket, stream.second())));
  }

  private boolean hasRoomFor(Request request) {
    return open.size() < OF_NODE_MAX
        && open.stream().filter(each -> each.request().account().equals(request.account())).count()
            < OF_ACCOUNT_MAX;
  }

  /** Checks the limits again, since many requests may have waited for one lease. */
  private synchronized NotUsed start(Listener listener, Feed ofBucket, CompletionStage<?> ended) {
    var bucket = listener.request().bucket();
    if (!hasRoomFor(listener.request())) {
      breakOff(listener, "too many clients listen");
      return NotUsed.getInstance();
    }
    open.add(listener);
    leased.put(bucket.id(), bucket.name());
    var following = ofBucket.follow(Outboxes.listening(bucket.id()), of -> offer(listener, of));
    ended.whenComplete(
        (done, failure) -> {
          following.close();
          open.remove(listener);
        });
    return NotUsed.getInstance();
  }

  private void offer(Listener listener, Entry entry) {
    var queue = listener.queue();
    if (!listener.request().selection().matches(entry.event().type(), entry.event().key())) {
      return;
    }
    if (!queue.offer(entry).isEnqueued() || isTooFarBehind(queue)) {
      breakOff(listener, "it reads more slowly than its events come");
    }
  }

  private boolean isTooFarBehind(BoundedSourceQueue<Entry> queue) {
    return queue.size() > ALL_WAITING_MAX / OF_NODE_MAX
        && open.stream().mapToInt(each -> each.queue().size()).sum() > ALL_WAITING_MAX
        && open.stream().allMatch(each -> each.queue().size() <= queue.size());
  }

  /** Renews the leases, and checks again who may listen. */
  public CompletionStage<Void> review() {
    return CompletableFuture.allOf(
        leased.entrySet().stream()
            .map(bucket -> review(bucket.getKey(), bucket.getValue()).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletionStage<?> review(String id, String name) {
    return buckets
        .find(name)
        .thenCompose(found -> review(id, found.filter(bucket -> bucket.id().equals(id))));
  }

  private CompletionStage<Void> review(String id, Optional<Bucket> found) {
    for (var listener : of(id)) {
      if (found.filter(listener.request().permitted()).isEmpty()) {
        // The client asks again, and then learns why.
        end(listener);
      } else if (!lease.isInForce(found.get())) {
        breakOff(listener, "its lease could not be renewed in time");
      }
    }
    if (found.isPresent() && !of(id).isEmpty()) {
      return lease.renew(found.get()).thenAccept(renewed -> {});
    }
    return found
        .map(lease::clear)
        .orElseGet(() -> CompletableFuture.completedStage(true))
        .thenAccept(cleared -> forgetIf(cleared, id));
  }

  private synchronized void forgetIf(boolean cleared, String id) {
    if (cleared && of(id).isEmpty()) {
      leased.remove(id);
    }
  }

  private List<Listener> of(String bucketId) {
    return open.stream().filter(each -> each.request().bucket().id().equals(bucketId)).toList();
  }

  private void end(Listener listener) {
    if (open.remove(listener) && !listener.queue().isCompleted()) {
      listener.queue().complete();
    }
  }

  /** Fails the stream, so that the client cannot take it for complete. */
  private void breakOff(Listener listener, String why) {
    open.remove(listener);
    try {
      listener.queue().fail(new S3Exception(S3Error.SlowDown, "A listener is cut off: " + why));
    } catch (IllegalStateException ended) {
      // The client has left already.
    }
  }

  /** Ends all streams, for which a stopping server would wait in vain. */
  @Override
  public void close() {
    open.forEach(this::end);
  }
}
