package coffer.node.index;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import coffer.kms.ring.KeyRing;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Samples;
import coffer.node.runtime.Folders;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketUsage;
import coffer.store.object.Objects;
import coffer.store.object.WriteCondition;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests of the index of a node with real actors, Ratis and RocksDB. */
final class IndexNodeTest {
  private static final Bucket DIRECTORY = Samples.bucket("demo--zone1-az1--x-s3", 1);
  private static final Bucket GENERAL = Samples.bucket("general", 2);

  private static ActorSystem<Void> system;

  @TempDir Path folder;

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create(Behaviors.empty(), "index-test");
  }

  @AfterAll
  static void stopSystem() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  private IndexNode start(Path data) {
    return IndexNode.start(system, data, "zone1-az1");
  }

  private static <R> R get(CompletionStage<R> stage) {
    return stage.toCompletableFuture().join();
  }

  @Test
  void rowsSurviveCleanRestart() {
    try (var node = start(folder)) {
      write(node);
    }
    try (var node = start(folder)) {
      check(node);
    }
  }

  @Test
  void limitOfBucketsRefusesOnlyNewOnesAndTheirMemoryIsShown() {
    var setup =
        IndexSetup.plain(folder, "zone1-az1", new IndexSetup.Rules(1, false, Optional.empty()));
    try (var node = IndexNode.start(system, setup, Optional.empty(), new Workers())) {
      get(node.index().createBucket(GENERAL));

      assertTrue(get(node.index().createBucket(GENERAL)).isPresent());
      var refused =
          assertThrows(
              CompletionException.class,
              () -> get(node.index().createBucket(Samples.bucket("further", 3))));
      assertEquals(
          Failure.TOO_MANY_BUCKETS,
          assertInstanceOf(StoreException.class, refused.getCause()).failure());
      var use = requireNonNull(node.memoryQuotas().get("buckets/region"));
      assertEquals(List.of(1024L, 1024L), List.of(use.usedBytes(), use.largestAccountBytes()));
    }
  }

  @Test
  void acknowledgedRowsSurviveKill() throws IOException {
    var copy = folder.resolve("copy");
    var data = folder.resolve("data");
    try (var node = start(data)) {
      write(node);
      copyTree(data, copy);
    }
    try (var node = start(copy)) {
      check(node);
    }
  }

  @Test
  void missingRowsAreRebuiltWithAWarning() throws IOException {
    var log = (Logger) LoggerFactory.getLogger(StoppedIndex.class);
    var logged = new ListAppender<ILoggingEvent>();
    logged.start();
    log.addAppender(logged);
    var copy = folder.resolve("copy");
    var data = folder.resolve("data");
    var rows = copy.resolve("index/region");
    try {
      try (var node = start(data)) {
        write(node);
        copyTree(data, copy);
      }
      Folders.delete(rows);
      try (var node = start(copy)) {
        check(node);
      }
    } finally {
      log.detachAppender(logged);
    }
    assertEquals(
        List.of("the index in " + rows + " is missing; it is rebuilt from the log"),
        logged.list.stream()
            .map(ILoggingEvent::getFormattedMessage)
            .filter(line -> line.contains(folder.toString()))
            .toList());
  }

  private static void write(IndexNode node) {
    var index = node.index();
    for (var bucket : List.of(DIRECTORY, GENERAL)) {
      assertEquals(Optional.empty(), get(index.createBucket(bucket)));
      var puts = new ArrayList<CompletableFuture<Optional<String>>>();
      for (var i = 0; i < 300; i++) {
        var object =
            Samples.object(
                "k" + i, "e" + i, Samples.extent(1, 100 + i, 3, Samples.inline("x" + i)));
        puts.add(index.put(bucket, object, WriteCondition.NONE).toCompletableFuture());
      }
      puts.forEach(CompletableFuture::join);
      get(index.rename(rename(bucket, "k7", "moved")));
      assertTrue(get(index.delete(bucket, "k8", Optional.empty(), WriteCondition.NONE)).existed());
    }
    assertTrue(get(node.keyRing().write(List.of(new KeyRing.Write("key/1", 0, new byte[] {9})))));
    assertEquals(1, node.keyRing().read("key/1").orElseThrow().version());
  }

  private static void check(IndexNode node) {
    var index = node.index();
    for (var bucket : List.of(DIRECTORY, GENERAL)) {
      assertEquals(Optional.of(bucket), get(index.findBucket(bucket.name())));
      for (var i = 0; i < 300; i++) {
        var key = i == 7 ? "moved" : "k" + i;
        var found = get(index.find(bucket, key, Optional.empty()));
        if (i == 8) {
          assertEquals(Optional.empty(), found);
        } else {
          assertEquals("e" + i, found.orElseThrow().info().etag());
          var inline = (Extent.Inline) found.get().extents().getFirst().location();
          assertArrayEquals(("x" + i).getBytes(), inline.ciphertext());
        }
      }
      assertEquals(299, get(index.list(query(bucket))).objects().size());
      assertEquals(
          List.of(new BucketUsage(bucket.name(), bucket.kind(), 299, 3 * 299)),
          node.usages().all().stream().filter(use -> use.bucket().equals(bucket.name())).toList());
    }
    assertEquals(
        List.of(DIRECTORY), get(index.listBuckets(BucketKind.DIRECTORY, "000000000000", "", 10)));
    assertArrayEquals(new byte[] {9}, node.keyRing().read("key/1").orElseThrow().value());
    assertFalse(get(node.keyRing().write(List.of(new KeyRing.Write("key/1", 0, null)))));
    assertTrue(get(node.keyRing().write(List.of(new KeyRing.Write("key/1", 1, null)))));
    assertEquals(List.of(), node.keyRing().scan("key/"));
  }

  /** Grant tokens compare the positions of different nodes, so that a start must not reset them. */
  @Test
  void thePositionOfTheKeyRingIsThatOfTheLog() {
    long written;
    try (var node = start(folder)) {
      long first = node.keyRing().position();
      get(node.keyRing().write(List.of(new KeyRing.Write("key/1", 0, new byte[] {9}))));
      written = node.keyRing().position();
      assertTrue(written > first);
    }
    try (var node = start(folder)) {
      assertTrue(node.keyRing().position() >= written);
    }
  }

  @Test
  void concurrentConditionalPutsHaveOneWinner() {
    try (var node = start(folder)) {
      get(node.index().createBucket(DIRECTORY));
      var puts = new ArrayList<CompletableFuture<Boolean>>();
      for (var i = 0; i < 200; i++) {
        var object =
            Samples.object("same", "e" + i, Samples.extent(1, i + 1, 3, Samples.run(i + 1)));
        puts.add(
            node.index()
                .put(DIRECTORY, object, Samples.ifNoneMatchAny())
                .handle((done, failure) -> failure == null)
                .toCompletableFuture());
      }
      assertEquals(1, puts.stream().filter(CompletableFuture::join).count());
    }
  }

  @Test
  void recreatedBucketIsEmpty() {
    try (var node = start(folder)) {
      var index = node.index();
      get(index.createBucket(GENERAL));
      get(index.deleteBucket(GENERAL));
      var again = Samples.bucket(GENERAL.name(), 3);
      get(index.createBucket(again));
      assertRefused(Failure.NO_SUCH_BUCKET, index.find(GENERAL, "k", Optional.empty()));
      assertRefused(
          Failure.NO_SUCH_BUCKET,
          index.put(GENERAL, Samples.object("k", "e"), WriteCondition.NONE));
      assertEquals(Optional.empty(), get(index.find(again, "k", Optional.empty())));
    }
  }

  @Test
  void closedIndexRejectsCalls() {
    var node = start(folder);
    get(node.index().createBucket(GENERAL));
    node.close();
    assertRefused(Failure.UNAVAILABLE, node.index().findBucket("general"));
    assertRefused(Failure.UNAVAILABLE, node.index().deleteBucket(GENERAL));
  }

  private static void assertRefused(Failure error, CompletionStage<?> stage) {
    var thrown = assertThrows(CompletionException.class, () -> get(stage));
    assertEquals(error, assertInstanceOf(StoreException.class, thrown.getCause()).failure());
  }

  private static Objects.Rename rename(Bucket bucket, String from, String to) {
    return new Objects.Rename(
        bucket, from, to, WriteCondition.NONE, WriteCondition.NONE, Optional.of("token"));
  }

  private static Objects.ListQuery query(Bucket bucket) {
    return new Objects.ListQuery(bucket, "", "", "", 1000, false);
  }

  private static void copyTree(Path from, Path to) throws IOException {
    try (var paths = Files.walk(from)) {
      for (var path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }
}
