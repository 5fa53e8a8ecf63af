package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.rebuild.SampleBlob;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the repair of blobs that depend on a shard whose footer or padding is damaged. */
final class ShardRescueTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 3);
  private SampleBlob blob;

  @BeforeEach
  void storeTwoStripes() {
    cluster.nodes.forEach(node -> node.disk.drives = 2);
    cluster.layOut("012", "4+2", "001122");
    blob = cluster.repair.store(4 * BlobStore.CHUNK_BYTES + 100_000, false);
  }

  private MemoryLocalBlobs disk(int shard) {
    return cluster.nodes.get(shard / 2).disk;
  }

  private String id(int shard) {
    return blob.shard("4+2", shard).text();
  }

  private void lose(int shard) {
    disk(shard).blobs.remove(id(shard));
  }

  private void loseFooter(int shard) {
    disk(shard).footerless.put(id(shard), disk(shard).blobs.remove(id(shard)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void blobWithTwoShardsLostSurvivesTheFooterOfAThird(int shard) {
    lose((shard + 1) % 6);
    lose((shard + 2) % 6);
    loseFooter(shard);
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
    cluster.nodes.forEach(node -> assertEquals(0, cluster.repair.healing(node).progress().lost()));
  }

  /** The last stripe has data only in shards 0 and 1, and 1 ends with padding. */
  @ParameterizedTest
  @CsvSource({"1, 0, true", "1, 0, false", "4, 1, true", "4, 1, false"})
  void damageThatStandsForPaddingLosesNothing(int shard, int lost, boolean withFooter) {
    lose(lost);
    lose(5);
    var lastCell = disk(shard).blobs.get(id(shard)).getLast();
    lastCell[lastCell.length - 1] ^= 1;
    if (withFooter) {
      disk(shard).damagedChunks.put(id(shard), 1);
      cluster
          .repair
          .healing(cluster.nodes.get(shard / 2))
          .copies()
          .record(id(shard), new CopyVerdict.Damaged(1));
    } else {
      loseFooter(shard);
    }
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void shardThatWasCutOffWithinItsPaddingIsRescued() {
    lose(0);
    lose(5);
    var cells = disk(1).blobs.remove(id(1));
    var cut = Arrays.copyOf(cells.getLast(), cells.getLast().length - 9000);
    disk(1).footerless.put(id(1), List.of(cells.getFirst(), cut));
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void shardIsTriedAgainAfterAnHour() {
    lose(0);
    lose(1);
    loseFooter(2);
    var cell = disk(2).footerless.get(id(2)).getFirst();
    cell[7] ^= 1;
    cluster.repair.settle();
    cell[7] ^= 1;
    cluster.pass(Duration.ofHours(1));
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void oneFooterRestoresAllOthers() {
    for (int shard = 1; shard < 6; shard++) {
      loseFooter(shard);
    }
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void damagedCellsGetNoFooterAndAreNotReadAgain() {
    lose(0);
    lose(1);
    SampleBlob.falsify(disk(2), blob.shard("4+2", 2));
    loseFooter(2);
    cluster.repair.settle();
    assertFalse(disk(2).blobs.containsKey(id(2)));
    assertEquals(1, cluster.repair.healing(cluster.nodes.get(1)).progress().lost());
    int reads = disk(2).footerlessReads.get();
    cluster.repair.settle();
    assertEquals(reads, disk(2).footerlessReads.get());
  }

  @Test
  void shardWithDamagedCellsIsDecodedFromTheOthers() {
    lose(3);
    SampleBlob.falsify(disk(2), blob.shard("4+2", 2));
    loseFooter(2);
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }
}
