package coffer.node.storage.write;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static coffer.node.storage.write.Transfers.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.BlobWriter;
import coffer.node.storage.MemoryCluster;
import coffer.store.Failure;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that load makes uploads wait, and neither fails them nor turns them into copies. */
final class BusyWritesTest {
  private static final long LENGTH = 12L * CHUNK + 1;

  /** With memory for one upload. */
  private final MemoryCluster cluster = new MemoryCluster(3, 1, 3, 10L * CHUNK).coded("5+4");

  private final MemoryCluster.Node gateway = cluster.node(0);

  private void assertCoded(CompletableFuture<String> upload) {
    assertEquals(9, cluster.shards(get(upload)));
    get(cluster.transfers.download(cluster.node(1), get(upload), LENGTH));
  }

  @Test
  void uploadsWaitForTheCoder() {
    cluster.node(1).hangs = _ -> true;
    cluster.node(2).hangs = _ -> true;
    var uploads =
        Stream.generate(() -> cluster.transfers.upload(gateway, LENGTH)).limit(3).toList();
    cluster.transfers.look(20);
    assertEquals(6, cluster.network.paths.size(), "the first stripe of the first upload");
    cluster.node(1).resume();
    cluster.node(2).resume();
    uploads.forEach(this::assertCoded);
    cluster.transfers.assertIdle();
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "true, 5", "true, 7", "true, 12", "false, 4", "false, 6", "false, 12"})
  void stalledClientYieldsTheCoderAndIsStillCoded(boolean known, int sent) {
    var stalled =
        gateway.blobs.begin(REGION, known ? OptionalLong.of(LENGTH) : OptionalLong.empty());
    get(cluster.transfers.append(stalled, 0, sent, LENGTH));
    var other = cluster.transfers.upload(gateway, LENGTH);
    cluster.transfers.look(StripeIntake.IDLE_POLLS_MAX - 1);
    assertFalse(other.isDone());
    cluster.transfers.look(1);
    assertCoded(other);
    assertEquals(0, cluster.transfers.resources.writing().reserved());
    assertCoded(cluster.transfers.upload(stalled, sent, LENGTH));
    cluster.transfers.assertIdle();
  }

  @Test
  void tricklingClientDelaysOthersByOneLook() {
    var slow = gateway.blobs.begin(REGION, OptionalLong.of(LENGTH));
    get(cluster.transfers.append(slow, 0, LENGTH));
    cluster.transfers.look(StripeIntake.IDLE_POLLS_MAX);
    for (int chunk = 1; chunk < 12; chunk++) {
      var other = cluster.transfers.upload(gateway, 3L * CHUNK);
      cluster.transfers.look(1);
      get(other);
      get(cluster.transfers.append(slow, chunk, LENGTH));
    }
    assertCoded(cluster.transfers.upload(slow, 12, LENGTH));
    cluster.transfers.assertIdle();
  }

  @Test
  void spooledChunksOutliveANode() {
    var slow = gateway.blobs.begin(REGION, OptionalLong.of(LENGTH));
    get(cluster.transfers.append(slow, 0, 7, LENGTH));
    var _ = cluster.transfers.upload(gateway, LENGTH);
    cluster.transfers.look(StripeIntake.IDLE_POLLS_MAX);
    cluster.node(2).down = true;
    get(
        cluster.transfers.download(
            gateway, get(cluster.transfers.upload(slow, 7, LENGTH)), LENGTH));
    cluster.transfers.assertIdle();
  }

  @Test
  void abandonedUploadsLeaveTheQueueAndDeleteTheirSpools() {
    var writers =
        Stream.generate(() -> gateway.blobs.begin(REGION, OptionalLong.empty())).limit(3).toList();
    var appends =
        writers.stream().map(writer -> cluster.transfers.append(writer, 0, LENGTH)).toList();
    cluster.transfers.look(StripeIntake.IDLE_POLLS_MAX);
    writers.reversed().forEach(BlobWriter::abandon);
    assertEquals(Failure.UNAVAILABLE, refusal(appends.getLast()).failure());
    assertFalse(cluster.transfers.resources.writing().isContended());
    cluster.transfers.assertIdle();
  }

  @Test
  void fullQueueOfAHolderIsBackPressure() {
    cluster.node(1).busy = path -> path.matches("write/.*/1");
    var upload = cluster.transfers.upload(gateway, LENGTH);
    cluster.transfers.look(80);
    assertFalse(upload.isDone());
    assertTrue(cluster.network.calls("write/") < 80, "the pauses grow");
    cluster.node(1).busy = _ -> false;
    cluster.transfers.look(9);
    assertCoded(upload);
  }

  @ParameterizedTest
  @CsvSource({"true, 3", "false, 2"})
  void nodeWithABacklogIsLeftOutOnlyIfTheOtherHasNone(boolean both, int copies) {
    cluster.node(1).hangs = _ -> both;
    assertEquals(copies, copiesBehindABacklog());
  }

  @ParameterizedTest
  @CsvSource({"0, 3", "1, 2"})
  void nodeWithABacklogGetsItsCopyIfItHasJustAnswered(int secondsAgo, int copies) {
    for (int blob = 0; blob < 16; blob++) {
      get(
          cluster.transfers.upload(
              gateway.blobs.beginUncoded(REGION, OptionalLong.of(CHUNK)), CHUNK));
    }
    cluster.pass(Duration.ofSeconds(secondsAgo));
    assertEquals(copies, copiesBehindABacklog());
  }

  /** Returns the copies of a blob that begins when the last node has many unanswered chunks. */
  private long copiesBehindABacklog() {
    cluster.node(2).hangs = _ -> true;
    var uploads =
        Stream.generate(
                () -> gateway.blobs.beginUncoded(MemoryCluster.REGION, OptionalLong.of(CHUNK)))
            .map(writer -> cluster.transfers.upload(writer, CHUNK))
            .limit(66)
            .toList();
    cluster.node(1).resume();
    cluster.node(2).resume();
    return cluster.copies(get(uploads.getLast()));
  }

  @Test
  void neededNodeIsAwaitedWhileItAnswersOtherCalls() {
    cluster.node(2).down = true;
    cluster.node(1).hangs = _ -> true;
    var upload = cluster.transfers.upload(gateway, 100);
    cluster.pass(Duration.ofSeconds(15));
    assertFalse(upload.isDone());
    cluster.node(1).silent = true;
    cluster.pass(Duration.ofSeconds(10));
    assertEquals(Failure.UNAVAILABLE, refusal(upload).failure());
  }

  @Test
  void shardsAreAwaitedLongerWhenAllAreSlow() {
    for (int round = 0; round < 4; round++) {
      cluster.node(1).hangs = _ -> true;
      cluster.node(2).hangs = _ -> true;
      var _ = cluster.transfers.upload(gateway, 3L * CHUNK);
      cluster.pass(Duration.ofSeconds(2));
      cluster.nodes.forEach(MemoryCluster.Node::resume);
    }
    cluster.node(2).hangs = path -> path.contains("050408/");
    var upload = cluster.transfers.upload(gateway, 3L * CHUNK);
    cluster.pass(Duration.ofSeconds(5));
    assertFalse(upload.isDone());
    cluster.node(2).resume();
    assertEquals(9, cluster.shards(get(upload)));
  }
}
