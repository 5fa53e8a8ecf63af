package coffer.node.index.outbox;

import coffer.cache.Caches;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.BucketStamp;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowKeys;
import coffer.policy.ParsedDocuments;
import coffer.store.bucket.Bucket;
import coffer.store.event.EventDocuments;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The subscribers of a stored bucket. They are made once for each change of its row, as long as
 * they fit into a cache or somebody holds them.
 */
public final class Subscribed {
  private static final Cache<String, Subscribed> KEPT =
      Caches.<String, Subscribed>ofHeap(64, (_, of) -> of.outline.bytes() + of.ruleBytes).build();

  private static final Cache<String, Subscribed> HELD =
      Caches.<String, Subscribed>ofHeap(512, (name, _) -> name.length()).weakValues().build();

  private final BucketStamp stamp;
  private final Bucket outline;
  private final List<Subscriber> subscribers;
  private final long ruleBytes;

  private Subscribed(BucketStamp stamp, Bucket bucket) {
    this.stamp = stamp;
    outline = bucket.outline();
    subscribers = Subscriber.of(bucket);
    ruleBytes =
        Stream.of(EventDocuments.NOTIFICATION, EventDocuments.REPLICATION)
            .mapToLong(kind -> ParsedDocuments.bytes(bucket.document(kind).orElse("")))
            .sum();
  }

  /** Empty if there is no such bucket. Can take tens of milliseconds for long rules. */
  public static Optional<Subscribed> of(IndexView view, String name) {
    return view.stamp(name)
        .map(
            stamp ->
                last(name)
                    .filter(known -> known.stamp.equals(stamp))
                    .orElseGet(() -> read(view, name, stamp)));
  }

  /** What {@link #of} will find at hand, unless the bucket has changed again. */
  public static Optional<Subscribed> ifKnown(Bucket bucket) {
    return last(bucket.name())
        .filter(known -> known.outline.id().equals(bucket.id()))
        .filter(known -> known.outline.version() >= bucket.version());
  }

  private static Optional<Subscribed> last(String name) {
    return Optional.ofNullable(KEPT.getIfPresent(name))
        .or(() -> Optional.ofNullable(HELD.getIfPresent(name)));
  }

  private static Subscribed read(IndexView view, String name, BucketStamp stamp) {
    var row = view.get(RowKeys.bucket(name)).orElseThrow();
    var made = new Subscribed(stamp, BucketCodec.decode(name, row));
    KEPT.put(name, made);
    HELD.put(name, made);
    return made;
  }

  /** Whether it takes no further memory to hold them. */
  public boolean areCached() {
    return KEPT.asMap().containsKey(outline.name());
  }

  Bucket outline() {
    return outline;
  }

  List<Subscriber> subscribers() {
    return subscribers;
  }
}
