package coffer.node.storage.piece;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.Responders;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.disk.LocalBlobs;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests of when a node says that it has no piece in a partition. */
@Timeout(60)
final class VacantPartitionsTest {
  private static final Duration PATIENT = Duration.ofMinutes(1);

  private final MemoryLocalBlobs disk = new MemoryLocalBlobs(Clock.systemUTC());

  private LocalBlobs withAbsentDrives(IntSupplier count) {
    return (LocalBlobs)
        Proxy.newProxyInstance(
            LocalBlobs.class.getClassLoader(),
            new Class<?>[] {LocalBlobs.class},
            (_, method, arguments) ->
                method.getName().equals("drivesAbsent")
                    ? Integer.valueOf(count.getAsInt())
                    : method.invoke(disk, arguments));
  }

  private static boolean namesNone(VacantPartitions partitions) {
    return partitions.find().toCompletableFuture().join().isEmpty();
  }

  @Test
  void callNamesAllPartitionsWithoutAPiece() {
    var blobId = disk.newBlobId(OptionalLong.of(1));
    disk.blobs.put(blobId, List.of(new byte[1]));
    var call = new Call(Responders.SOME_NODE, ChunkPaths.VACANT, new byte[0]);
    var vacant = new BitSet();
    // A busy machine may make the node give up, and name none.
    while (vacant.isEmpty()) {
      var answer = ChunkHandler.over(disk, (_, _) -> {}).handle(call).toCompletableFuture().join();
      vacant = BitSet.valueOf(((Answer.Whole) answer).body());
    }
    vacant.flip(0, Partitions.COUNT);
    assertEquals(List.of(Partitions.of(blobId)), vacant.stream().boxed().toList());
  }

  @Test
  void absentDriveMayHoldAnything() {
    assertTrue(namesNone(new VacantPartitions(withAbsentDrives(() -> 1), PATIENT)));
    var failsMeanwhile = new ArrayDeque<>(List.of(0, 1));
    assertTrue(namesNone(new VacantPartitions(withAbsentDrives(failsMeanwhile::pop), PATIENT)));
  }

  @Test
  void hungCatalogueIsNotWaitedForAndTakesOneThread() {
    var thawed = new CompletableFuture<Integer>();
    var readers = new AtomicInteger();
    var hung = withAbsentDrives(() -> readers.incrementAndGet() * thawed.join());
    var partitions = new VacantPartitions(hung, Duration.ofMillis(1));
    assertTrue(namesNone(partitions));
    assertTrue(namesNone(partitions));
    assertTrue(readers.get() <= 1);
    thawed.complete(1);
  }
}
