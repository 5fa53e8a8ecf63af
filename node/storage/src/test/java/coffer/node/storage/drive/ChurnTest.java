package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writes, reads, replacements and deletions while drives are drained and added again. */
final class ChurnTest extends DrivesFixture {
  private static final int ROUNDS = Integer.getInteger("coffer.churn.rounds", 2);
  private static final int BLOBS_MAX = 30;

  private volatile boolean done;

  @Test
  void noPieceIsMissedDoubledOrPutBesideASibling() throws ExecutionException, InterruptedException {
    var drives = openSettled("b", "c", "d");
    var kept = new ArrayList<List<String>>();
    try (var clients = Executors.newFixedThreadPool(3)) {
      var running =
          IntStream.range(0, 3).mapToObj(seed -> clients.submit(() -> use(seed))).toList();
      try {
        for (int round = 0; round < ROUNDS; round++) {
          var name = List.of("b", "data", "c", "d").get(round % 4);
          drives.drain(path(name).toString());
          awaitState(name, State.DRAINED);
          drives.add(path(name));
          awaitFilled();
        }
      } finally {
        done = true;
      }
      for (var client : running) {
        kept.addAll(client.get());
      }
    }

    for (var siblings : kept) {
      assertReadable(siblings);
      var holders = siblings.stream().flatMap(piece -> holders(piece).stream()).toList();
      assertEquals(List.of(3, 3), List.of(holders.size(), Set.copyOf(holders).size()));
    }
    assertEquals(3L * kept.size(), drives.catalogue().totals().blobs());
  }

  private List<List<String>> use(int seed) {
    var random = new Random(seed);
    var blobs = new ArrayList<List<String>>();
    while (!done) {
      boolean coded = random.nextBoolean();
      var blob = newBlob(coded ? BlobId.Lane.FILE : BlobId.Lane.PACKED);
      blobs.add(
          IntStream.range(0, 3)
              .mapToObj(number -> write(coded ? shard(blob, number) : copy(blob, number)))
              .toList());
      for (var siblings : blobs) {
        assertReadable(siblings);
        var all = drives().pieces(List.of(PieceId.blobOf(siblings.getFirst())));
        assertEquals(3, DriveSet.await(all).size());
      }
      // A packed piece that is replaced and deleted may return from the journal, as garbage.
      var piece = blobs.get(random.nextInt(blobs.size())).get(1);
      if (PieceId.isCodable(piece)) {
        var again = drives().replace(piece, length());
        if (send(again).handle((_, failure) -> failure != null).join()) {
          again.abandon();
        }
      }
      if (blobs.size() > BLOBS_MAX) {
        var gone = blobs.remove(random.nextInt(blobs.size())).getFirst();
        DriveSet.await(drives().deleteAll(List.of(PieceId.blobOf(gone))));
      }
    }
    return blobs;
  }
}
