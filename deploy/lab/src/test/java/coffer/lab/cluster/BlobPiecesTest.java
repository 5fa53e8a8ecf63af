package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class BlobPiecesTest {
  private static final Topology ALONE = new Topology(1, 1, 3);
  private static final Topology ZONES = new Topology(3, 1, 3);

  /** In 2+1 the parity is data 0 divided by 2, plus data 1 divided by 3. */
  private static final List<String> FOLDS = List.of("0200", "0003", "0101");

  @Test
  void allShardsOnTheirOwnDrivesPass() {
    assertEquals(List.of(), offences(ALONE, shard(0, 1, 1), shard(1, 1, 2), shard(2, 1, 3)));
    assertEquals(List.of(), offences(ZONES, shard(0, 1, 1), shard(1, 2, 1), shard(2, 3, 1)));
  }

  @Test
  void missingShardIsReportedAlthoughAnotherIsThereTwice() {
    assertLacks(offences(ALONE, shard(0, 1, 1), shard(1, 1, 2), shard(1, 1, 3)));
  }

  @Test
  void shardsThatShareADriveOrAZoneAreReported() {
    assertLacks(offences(ALONE, shard(0, 1, 1), shard(1, 1, 2), shard(2, 1, 2)));
    assertLacks(offences(ZONES, shard(0, 1, 1), shard(1, 2, 1), shard(2, 2, 2)));
  }

  @Test
  void wrongParityIsReported() {
    var wrong = new BlobPieces.Piece(drive(1, 3), "020102", "1 aa", "0100");
    var found = offences(ALONE, shard(0, 1, 1), shard(1, 1, 2), wrong);
    assertEquals(1, found.size());
    assertTrue(found.getFirst().contains("wrong shard"), found::toString);
  }

  @Test
  void standaloneNodeNeedsCopiesOnSeveralDrives() {
    var first = new BlobPieces.Piece(drive(1, 1), "", "1 aa", "");
    assertEquals(
        1, offences(ALONE, first, new BlobPieces.Piece(drive(1, 1), "010001", "1 aa", "")).size());
    assertEquals(
        List.of(), offences(ALONE, first, new BlobPieces.Piece(drive(1, 2), "010001", "1 aa", "")));
  }

  private static void assertLacks(List<String> found) {
    assertEquals(1, found.size());
    assertTrue(found.getFirst().contains("lacks shards"), found::toString);
  }

  private static List<String> offences(Topology topology, BlobPieces.Piece... pieces) {
    return new BlobPieces(topology, topology.nodes(), List.of(pieces)).offences();
  }

  private static BlobPieces.Piece shard(int number, int zone, int drive) {
    return new BlobPieces.Piece(drive(zone, drive), "02010" + number, "1 aa", FOLDS.get(number));
  }

  private static DriveId drive(int zone, int number) {
    return new DriveId(new NodeId(zone, 1), number);
  }
}
