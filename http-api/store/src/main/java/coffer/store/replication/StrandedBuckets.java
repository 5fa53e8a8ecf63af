package coffer.store.replication;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import coffer.store.bucket.Bucket;
import coffer.store.event.EventDocuments;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The buckets that may have pending versions in no outbox, because their changes were discarded
 * while no rule sent them. A later rule would have lifecycle wait for these, and report no lag. So
 * the rules of such a bucket search for pending versions, again after each change of them. Reads
 * are local and never block.
 */
public final class StrandedBuckets {
  /** What the ids of these rows start with. */
  public static final String ROWS = "replication-stranded/";

  private static final RowCodec<Mark> CODEC = new RowCodec<>(Mark.class);

  /**
   * @param times how often the bucket has been marked
   */
  public record Mark(String bucketId, long times) {}

  private final KeyRing ring;

  public StrandedBuckets(KeyRing ring) {
    this.ring = ring;
  }

  public List<String> names() {
    return ring.scan(ROWS).stream().map(row -> row.id().substring(ROWS.length())).toList();
  }

  /** False if another writer was faster. */
  public CompletionStage<Boolean> mark(Bucket bucket) {
    var row = ring.read(ROWS + bucket.name());
    long times = row.map(found -> CODEC.decode(found.value()).times()).orElse(0L);
    var value = CODEC.encode(new Mark(bucket.id(), times + 1));
    long version = row.map(KeyRing.Row::version).orElse(0L);
    return ring.write(List.of(new KeyRing.Write(ROWS + bucket.name(), version, value)));
  }

  /** The id of the search that a rule has yet to finish, if there is one. */
  public Optional<Long> dueSearch(Bucket bucket, Progress ofRule) {
    int rules = bucket.document(EventDocuments.REPLICATION).orElse("").hashCode();
    var last = ofRule.search();
    return ring.read(ROWS + bucket.name())
        .map(row -> CODEC.decode(row.value()))
        .filter(mark -> mark.bucketId().equals(bucket.id()))
        .map(mark -> (mark.times() << Integer.SIZE) | Integer.toUnsignedLong(rules))
        .filter(id -> last == null || last.id() != id || !last.finished());
  }

  /**
   * Deletes the mark of a deleted bucket.
   *
   * @param present the bucket that has the name now
   */
  public CompletionStage<Boolean> forgetUnlessOf(String name, Optional<Bucket> present) {
    return ring.read(ROWS + name)
        .filter(
            row -> !present.map(Bucket::id).orElse("").equals(CODEC.decode(row.value()).bucketId()))
        .map(row -> ring.write(List.of(new KeyRing.Write(row.id(), row.version(), null))))
        .orElseGet(() -> CompletableFuture.completedStage(false));
  }
}
