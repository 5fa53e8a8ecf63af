package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.node.storage.BlobId;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CrowdedDrivesTest extends DrivesFixture {
  @Test
  void siblingsThatCannotPartAreReportedUntilTheyCan() {
    open("b");
    var blob = newBlob(BlobId.Lane.FILE);
    plant(shard(blob, 0), "data");
    plant(shard(blob, 1), "b");
    plant(shard(blob, 2), "b");

    var drives = open("b");
    var crowded = Map.of(drives.status().getLast().id(), 2);
    await(() -> drives.piecesOfOneBlob().equals(crowded));
    drives.add(path("c"));
    await(() -> drives.piecesOfOneBlob().isEmpty());
    assertNotEquals(holders(shard(blob, 1)), holders(shard(blob, 2)));
  }

  @Test
  void blobsBeyondTheLimitCountUntilAPassHasNotMetThem() {
    var crowded = new CrowdedDrives();
    for (int blob = 0; blob < CrowdedDrives.BLOBS_MAX; blob++) {
      crowded.add("blob " + blob, "a", 2);
    }
    crowded.passBegins();
    crowded.add("one more", "b", 3);
    assertEquals(Map.of("a", 2, "b", 3), crowded.mostByDrive());
    crowded.passEnded();
    assertEquals(Map.of("b", 3), crowded.mostByDrive());
    crowded.passBegins();
    crowded.passEnded();
    assertEquals(Map.of(), crowded.mostByDrive());
  }
}
