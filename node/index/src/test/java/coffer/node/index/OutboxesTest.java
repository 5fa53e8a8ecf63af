package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing;
import coffer.node.index.record.Samples;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.bucket.Bucket;
import coffer.store.event.Entry;
import coffer.store.event.EventDocuments;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import coffer.store.object.WriteCondition;
import coffer.store.replication.ProgressRows;
import coffer.store.replication.StrandedBuckets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outboxes in a real log and database. */
final class OutboxesTest {
  private static final Bucket BUCKET =
      Samples.bucket("general", 1)
          .withDocument(EventDocuments.LISTENERS, Optional.of(Instant.MAX.toString()));
  private static final String OUTBOX = Outboxes.listening(BUCKET.id());
  private static final Origin ORIGIN = new Origin("PutObject", "AIDA1", "192.0.2.1", "R1");

  private static ActorSystem<Void> system;

  @TempDir private Path folder;

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create(Behaviors.empty(), "outboxes-test");
  }

  @AfterAll
  static void stopSystem() {
    system.terminate();
    done(system.getWhenTerminated());
  }

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private IndexNode start() {
    return IndexNode.start(system, folder.resolve("data"), "zone1-az1");
  }

  private static void put(IndexNode node, int write) {
    var extent = Samples.extent(1, write, 3, Samples.inline("abc"));
    done(
        node.index().by(ORIGIN).put(BUCKET, Samples.object("k", "e", extent), WriteCondition.NONE));
  }

  @Test
  void eventTakesNoEntryOfItsOwnAndOutlastsARestart() {
    var followed = new CopyOnWriteArrayList<Entry>();
    try (var node = start();
        var outboxes = node.events().outboxes(node.index());
        var _ = outboxes.follow(OUTBOX, followed::add)) {
      done(node.index().createBucket(BUCKET));
      long before = node.appliedEntries();
      put(node, 1);
      put(node, 2);
      assertEquals(before + 2, node.appliedEntries());
      done(outboxes.remove(OUTBOX, List.of(followed.getFirst().sequence())));
    }
    try (var node = start();
        var outboxes = node.events().outboxes(node.index())) {
      assertEquals(followed.subList(1, 2), done(outboxes.read(OUTBOX, 0, 10)));
      assertEquals(ORIGIN, followed.getLast().event().origin());
      var end = Instant.now().plusSeconds(60);
      while (!done(outboxes.read(OUTBOX, 0, 10)).isEmpty() && Instant.now().isBefore(end)) {
        LockSupport.parkNanos(100_000_000);
        outboxes.trim(Optional.of(Instant.now()));
      }
      assertEquals(List.of(), done(outboxes.read(OUTBOX, 0, 10)));
    }
  }

  @Test
  void restoreBringsNoEventsScansOrJobs() throws IOException {
    try (var node = start()) {
      done(node.index().createBucket(BUCKET));
      put(node, 1);
      done(new StrandedBuckets(node.keyRing()).mark(BUCKET));
      done(
          new ProgressRows(node.keyRing())
              .update(BUCKET, OUTBOX, none -> none.withNewResync(Instant.now())));
      assertTrue(done(node.jobRows().write(List.of(new KeyRing.Write("open/a", 0, new byte[1])))));
      node.backup().checkpoint(BucketGroups.REGION, folder.resolve("saved"));
    }
    var restored = new RowChanges();
    try (var saved = new SavedIndex(folder.resolve("saved"), List.of())) {
      saved.forEachDataBatchAfter(new byte[0], rows -> restored.addAll(RowChanges.decode(rows)));
      saved.forEachNameBatch("", rows -> restored.addAll(RowChanges.decode(rows)));
    }
    assertTrue(restored.touches(RowKeys.OBJECT));
    assertFalse(restored.touches(RowKeys.OUTBOX));
    assertFalse(restored.touches(RowKeys.JOB));
    assertFalse(restored.has(RowKeys.keyRing(ProgressRows.ROWS + OUTBOX)));
    assertFalse(restored.has(RowKeys.keyRing(StrandedBuckets.ROWS + BUCKET.name())));
  }
}
