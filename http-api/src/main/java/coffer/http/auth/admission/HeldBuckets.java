package coffer.http.auth.admission;

import coffer.cache.AccountShare;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The memory of the long documents of the buckets that requests are using. A request keeps its
 * bucket for as long as its client takes, and a bucket can have megabytes of rules. Equal documents
 * of an owner count once, and together they must fit into its {@link AccountShare} of a room.
 * Thread-safe.
 */
public final class HeldBuckets {
  /** A shorter document is small beside what a connection holds. */
  private static final int LENGTH_MIN = 4 * 1024;

  private static final long ROOM_BYTES = Runtime.getRuntime().maxMemory() / 16;

  public static final HeldBuckets OF_NODE = new HeldBuckets(ROOM_BYTES);

  /** A room apart, so that no reader of objects can keep an owner from closing a bucket. */
  private static final HeldBuckets OF_CONFIGURATIONS = new HeldBuckets(ROOM_BYTES);

  private record Document(String owner, String text) {
    long bytes() {
      return 2L * text.length();
    }
  }

  private record Held(String text, int requests) {}

  private final long roomBytes;
  private final LongAdder refused = new LongAdder();

  @GuardedBy("this")
  private final Map<Document, Held> held = new HashMap<>();

  @GuardedBy("this")
  private final Map<String, Long> bytesByOwner = new HashMap<>();

  @GuardedBy("this")
  private long bytes;

  public HeldBuckets(long roomBytes) {
    this.roomBytes = roomBytes;
  }

  /** The room of this node in which a request counts. */
  public static HeldBuckets of(S3Request request) {
    return request.key().isPresent() || request.method().equals("POST")
        ? OF_NODE
        : OF_CONFIGURATIONS;
  }

  /** The number of requests for which this node had no room. */
  public static long refusals() {
    return OF_NODE.refused.sum() + OF_CONFIGURATIONS.refused.sum();
  }

  /** The buckets of one request. */
  public final class Hold {
    @GuardedBy("this")
    private final List<Document> documents = new ArrayList<>();

    @GuardedBy("this")
    private boolean released;

    /** Fails with SlowDown if the bucket's owner has no room for its documents. */
    public synchronized void add(Bucket bucket) {
      if (!released && bucket.documentLength() >= LENGTH_MIN) {
        documents.addAll(take(bucket));
      }
    }

    /** Returns the response, with whose end the hold is released. */
    public synchronized S3Response untilSent(S3Response response) {
      released = documents.isEmpty();
      return released ? response : response.whenSent(this::release);
    }

    public synchronized void release() {
      released = true;
      documents.forEach(HeldBuckets.this::giveBack);
      documents.clear();
    }
  }

  public Hold hold() {
    return new Hold();
  }

  /** The bucket with the documents that are held, in place of the copies that its lookup made. */
  public Bucket shared(Bucket bucket) {
    return bucket.documentLength() < LENGTH_MIN
        ? bucket
        : bucket.withTexts(text -> shared(new Document(bucket.account(), text)));
  }

  private synchronized String shared(Document document) {
    var known = held.get(document);
    return known == null ? document.text() : known.text();
  }

  private synchronized List<Document> take(Bucket bucket) {
    var owner = bucket.account();
    var documents =
        bucket
            .texts()
            .filter(text -> text.length() >= LENGTH_MIN)
            .distinct()
            .map(text -> new Document(owner, text))
            .toList();
    long more = 0;
    for (var document : documents) {
      more += held.containsKey(document) ? 0 : document.bytes();
    }
    if (more > 0) {
      if (!hasRoom(owner, more)) {
        refused.increment();
        throw RateRefusal.ofBucket(
            bucket.name(), "Too many long configurations of buckets are in use at once.");
      }
      count(owner, more);
    }
    for (var document : documents) {
      held.merge(
          document,
          new Held(document.text(), 1),
          (known, _) -> new Held(known.text(), known.requests() + 1));
    }
    return documents;
  }

  /** An owner's first bucket may exceed its share, so that each can be served. */
  @GuardedBy("this")
  private boolean hasRoom(String owner, long more) {
    long own = bytesByOwner.getOrDefault(owner, 0L);
    return own == 0 ? bytes < roomBytes : own + more <= AccountShare.of(roomBytes, bytes - own);
  }

  private synchronized void giveBack(Document document) {
    var left =
        held.computeIfPresent(
            document,
            (_, known) ->
                known.requests() == 1 ? null : new Held(known.text(), known.requests() - 1));
    if (left == null) {
      count(document.owner(), -document.bytes());
    }
  }

  @GuardedBy("this")
  private void count(String owner, long more) {
    bytes += more;
    bytesByOwner.merge(owner, more, (own, _) -> own + more == 0 ? null : own + more);
  }
}
