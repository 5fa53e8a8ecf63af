package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.KeyUseTable;
import coffer.node.index.record.Samples;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which clusters count as empty, so that a whole backup may be restored into them. */
final class IndexBackupTest {
  private static ActorSystem<Void> system;

  private IndexNode node;

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create(Behaviors.empty(), "index-backup-test");
  }

  @AfterAll
  static void stopSystem() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  /** Every node writes this row within a minute of its start, without any client. */
  @BeforeEach
  void startNodeThatHasBeenIdle(@TempDir Path folder) {
    node = IndexNode.start(system, folder, "zone1-az1");
    write(new KeyUseTable(node.keyRing()).start(1));
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  @Test
  void idleClusterIsEmptyUntilItHasBucket() {
    assertTrue(node.backup().isEmpty(BucketGroups.REGION));
    node.index().createBucket(Samples.bucket("general", 2)).toCompletableFuture().join();
    assertFalse(node.backup().isEmpty(BucketGroups.REGION));
  }

  /** The first sorts before the row of the idle node, the others after it. */
  @ParameterizedTest
  @ValueSource(strings = {"iam/000000000000/user/alice", "key/000000000000/1", "store-key"})
  void keyOrIdentityMakesClusterNotEmpty(String row) {
    write(new Write(row, 0, new byte[] {1}));
    assertFalse(node.backup().isEmpty(BucketGroups.REGION));
  }

  private void write(Write write) {
    assertTrue(node.keyRing().write(List.of(write)).toCompletableFuture().join());
  }
}
