package coffer.store.replication;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** The {@link Progress} of all rules, in the key ring. Reads are local and never block. */
public final class ProgressRows {
  /** What the ids of these rows start with. */
  public static final String ROWS = "replication/";

  private static final int ATTEMPTS = 50;
  private static final RowCodec<Progress> CODEC = new RowCodec<>(Progress.class);

  private final KeyRing ring;

  public ProgressRows(KeyRing ring) {
    this.ring = ring;
  }

  public List<Progress> all() {
    return ring.scan(ROWS).stream().map(row -> CODEC.decode(row.value())).toList();
  }

  public Progress of(Bucket bucket, String outbox) {
    return decoded(ring.read(ROWS + outbox), bucket.id(), outbox);
  }

  /** The row of an earlier bucket with the same name counts as none. */
  private static Progress decoded(Optional<KeyRing.Row> row, String bucketId, String outbox) {
    return row.map(found -> CODEC.decode(found.value()))
        .filter(stored -> stored.bucketId().equals(bucketId))
        .orElseGet(() -> Progress.none(outbox, bucketId));
  }

  /** Changes a row, whatever else changes it meanwhile. */
  public CompletionStage<Void> update(
      Bucket bucket, String outbox, UnaryOperator<Progress> change) {
    return update(bucket.id(), outbox, change, ATTEMPTS);
  }

  /** Notes that a site has another URL, about which the resyncs of its rules say nothing. */
  public CompletionStage<Void> siteMoved(Site site) {
    CompletionStage<Void> done = CompletableFuture.completedStage(null);
    for (var rule : all()) {
      if (Outboxes.targetOf(rule.outbox()).equals(site.id())) {
        done =
            done.thenCompose(
                _ ->
                    update(
                        rule.bucketId(),
                        rule.outbox(),
                        stored ->
                            stored.afterChangeOfRule(Instant.ofEpochMilli(stored.countedSince())),
                        ATTEMPTS));
      }
    }
    return done;
  }

  private CompletionStage<Void> update(
      String bucketId, String outbox, UnaryOperator<Progress> change, int attempts) {
    if (attempts == 0) {
      return CompletableFuture.failedStage(new StoreException(Failure.BUSY));
    }
    var row = ring.read(ROWS + outbox);
    var changed = CODEC.encode(change.apply(decoded(row, bucketId, outbox)));
    long version = row.map(KeyRing.Row::version).orElse(0L);
    return ring.write(List.of(new KeyRing.Write(ROWS + outbox, version, changed)))
        .thenCompose(
            stored ->
                stored
                    ? CompletableFuture.completedStage(null)
                    : update(bucketId, outbox, change, attempts - 1));
  }

  /** Deletes the row of a rule that is gone; false if it has changed since it was read. */
  public CompletionStage<Boolean> delete(Progress read) {
    return ring.read(ROWS + read.outbox())
        .filter(row -> CODEC.decode(row.value()).equals(read))
        .map(row -> ring.write(List.of(new KeyRing.Write(row.id(), row.version(), null))))
        .orElseGet(() -> CompletableFuture.completedStage(false));
  }
}
