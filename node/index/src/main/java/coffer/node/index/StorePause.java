package coffer.node.index;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketWalk;
import coffer.store.bucket.LifecycleConfiguration;
import coffer.store.event.EventDocuments;
import coffer.store.event.Site;
import coffer.store.event.Target;
import coffer.store.event.Webhook;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The pause of a store that was restored or copied. Its original may still run, so it must not act
 * on the same webhooks and sites, nor expire what was to be recovered, before the operator says so.
 * It is a row of the key ring, so every node knows it.
 */
public record StorePause(KeyRing ring, ObjectIndex index) {
  static final String ROW = "pause";

  private static final RowCodec<Row> CODEC = new RowCodec<>(Row.class);

  /**
   * @param cause {@code restore} or {@code copy}
   */
  record Row(String cause) {}

  /** Never blocks. */
  public boolean isInForce() {
    return ring.read(ROW).isPresent() || isRestoring();
  }

  /** Whether a full restore has yet to end, which may begin the pause. Never blocks. */
  public boolean isRestoring() {
    return ring.read(IndexBackup.RESTORE_MARK).isPresent();
  }

  /** Pauses the store, unless it has nothing to pause. Blocks. */
  public void begin(String cause) {
    if (ring.read(ROW).isEmpty() && (hasTargets() || mayHaveRules())) {
      // The write fails its condition only if another node has made the same one.
      write(0, CODEC.encode(new Row(cause)));
    }
  }

  /** Ends the pause, and returns whether there was one. Blocks. */
  public boolean end() {
    return ring.read(ROW).map(row -> write(row.version(), null)).orElse(false);
  }

  private boolean write(long version, byte @Nullable [] value) {
    return ring.write(List.of(new KeyRing.Write(ROW, version, value))).toCompletableFuture().join();
  }

  private boolean hasTargets() {
    return !ring.scan(Target.ROWS + Webhook.KIND).isEmpty()
        || !ring.scan(Target.ROWS + Site.KIND).isEmpty();
  }

  private boolean mayHaveRules() {
    try {
      var walk = new BucketWalk(index::allBuckets, index::findBucket);
      return walk.outlines()
          .anyMatch(
              outline ->
                  outline.document(EventDocuments.REPLICATION).isPresent()
                      || (outline.lifecycle().isPresent()
                          && walk.whole(outline)
                              .flatMap(Bucket::lifecycle)
                              .filter(LifecycleConfiguration::anyEnabled)
                              .isPresent()));
    } catch (CompletionException silentZone) {
      return true;
    }
  }
}
