package coffer.node.storage.store;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.write.BlobForm;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of blobs below 2 MiB under a code, new and rewritten. */
final class SmallBlobsTest {
  private static final int PHOTO = 1_234_567;

  private final MemoryCluster cluster = new MemoryCluster(3, 1, 3).coded("5+4");
  private final BlobRewrites rewrites = cluster.node(0).blobs.rewrites();

  @ParameterizedTest
  @CsvSource({
    "5+4, 131071, NEVER",
    "5+4, 131072, SMALL",
    "2+1, 2097151, SMALL",
    "5+4, 2097152, LARGE",
    ", 2097151, NEVER",
    ", 2097152, LARGE"
  })
  void codingFollowsSize(String code, long bytes, BlobForm coding) {
    var parsed = Optional.ofNullable(code).map(Code::parse);
    assertEquals(coding, BlobForm.of(parsed, OptionalLong.of(bytes)));
  }

  @Test
  void longestCellFitsIntoAChunkWithItsSums() {
    var widest = new Code(Code.DATA_MAX, Code.PARITY_MAX);
    assertTrue(BlobForm.LARGE_BYTES_MIN / 2 + ShardSums.bytesOf(widest) <= CHUNK);
  }

  @ParameterizedTest
  @ValueSource(ints = {131_072, 200_003, CHUNK, CHUNK + 1, 5 * CHUNK / 4, 2_097_151})
  void shardsAreNotPaddedAndSurviveANode(int length) {
    var blob = cluster.transfers.write(length);
    for (int number = 0; number < 9; number++) {
      var shard = cluster.shard(blob, number);
      var cells = cluster.holder(shard).disk.blobs.get(shard);
      assertEquals(Math.ceilDiv(length, 5), cells.stream().mapToInt(cell -> cell.length).sum());
    }
    for (boolean down : new boolean[] {false, true}) {
      cluster.node(1).down = down;
      get(cluster.transfers.download(cluster.node(2), blob, length));
      for (int from = 0; from < length; from += 65_552) {
        var segment = new StoredRange(from, Math.min(length, from + 65_552));
        get(cluster.transfers.download(cluster.node(0).blobs.open(REGION, blob, length), segment));
      }
    }
    cluster.transfers.assertIdle();
  }

  @Test
  void uploadThatLosesANodeEndsAsCopies() {
    cluster.node(1).down = true;
    var blob = cluster.transfers.write(PHOTO);
    assertEquals(2, cluster.copies(blob));
    get(cluster.transfers.download(cluster.node(2), blob, PHOTO));
  }

  private String uncoded() {
    var writer = cluster.node(0).blobs.beginUncoded(REGION, OptionalLong.of(PHOTO));
    return get(cluster.transfers.upload(writer, PHOTO));
  }

  @Test
  void rewriteGivesAllShardsAndLeavesTheCopies() {
    var old = uncoded();
    assertTrue(BlobRewrites.suits(old, PHOTO));
    var coded = get(rewrites.rewrite(REGION, old, PHOTO));
    assertFalse(BlobRewrites.suits(coded, PHOTO));
    assertEquals(9, cluster.shards(coded));
    assertEquals(3, cluster.copies(old));
    get(cluster.transfers.download(cluster.node(1), coded, PHOTO));
  }

  @Test
  void copiesThatDifferAreNotRewritten() {
    var old = uncoded();
    cluster.node(0).disk.blobs.get(old).getLast()[9] ^= 1;
    assertNotRewritten(old);
  }

  @Test
  void damagedCopyIsReportedToItsNode() {
    var old = uncoded();
    cluster.node(0).disk.damaged.add(old);
    assertNotRewritten(old);
    assertEquals(
        List.of(List.of(old), List.of(), List.of()),
        cluster.nodes.stream().map(node -> node.suspected.stream().distinct().toList()).toList());
  }

  @Test
  void quorumOfShardsDoesNotReplaceCopies() {
    var old = uncoded();
    cluster.node(2).refuses = path -> path.matches("write/\\w+050408/.*");
    assertNotRewritten(old);
  }

  private void assertNotRewritten(String old) {
    assertThrows(CompletionException.class, () -> get(rewrites.rewrite(REGION, old, PHOTO)));
    cluster.nodes.forEach(node -> assertEquals(Set.of(old), node.disk.blobs.keySet()));
    cluster.transfers.assertIdle();
  }

  @Test
  void rewritesWaitForAllNodes() {
    assertTrue(rewrites.arePossible(REGION));
    cluster.node(2).silent = true;
    assertFalse(rewrites.arePossible(REGION));
  }
}
