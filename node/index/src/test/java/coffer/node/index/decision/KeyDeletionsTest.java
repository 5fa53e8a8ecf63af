package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.key.KeyStates;
import coffer.kms.operation.KmsFixture;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.KeyUseTable;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.ring.Stored;
import coffer.node.index.KeyRestore;
import coffer.node.index.record.ErasureScope;
import coffer.node.index.record.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the deletion of a key leaves behind, and how a restore brings the key back. */
final class KeyDeletionsTest {
  private final KmsFixture kms = new KmsFixture();
  private final KeyTable table = new KeyTable(kms.ring);
  private final String arn = kms.key();
  private final Stored<KeyRecord> key = new KeyStates(table).stored(arn).orElseThrow();
  private final MemoryKeyRing target = new MemoryKeyRing();

  private List<KeyRing.Write> entailedBy(KeyRing.Write write) {
    var view = new MapView();
    view.apply(KeyRingDecisions.write(view, List.of(table.creation(key.value()))));
    var writes = KeyDeletions.completed(view, List.of(write), Samples.NOW);
    assertTrue(view.apply(KeyRingDecisions.write(view, writes)));
    return writes.subList(1, writes.size());
  }

  private boolean erases(KeyRing.Write write) {
    return entailedBy(write).stream().anyMatch(each -> each.id().equals(ErasureScope.KEYS.rowId()));
  }

  private KeyState restored() {
    var saved = kms.ring.read(key.rowId()).orElseThrow();
    assertTrue(KeyRestore.ensure(target, saved, true, Samples.NOW).toCompletableFuture().join());
    return new KeyStates(target).key(arn).orElseThrow().state();
  }

  @Test
  void onlyTheLossOfASecretRequestsAnErasure() {
    assertTrue(erases(table.removal(key)));
    assertFalse(erases(table.change(key, key.value().pendingDeletion(1, 7))));
  }

  @Test
  void deletedKeyComesBackDisabled() {
    target.write(entailedBy(table.removal(key))).toCompletableFuture().join();
    assertEquals(KeyState.DISABLED, restored());
  }

  @Test
  void keyThatAnEarlierReleaseDeletedComesBackDisabled() {
    target
        .write(List.of(new KeyUseTable(target).start(Samples.NOW.toEpochMilli() - 1)))
        .toCompletableFuture()
        .join();
    assertEquals(KeyState.DISABLED, restored());
  }

  @Test
  void keyThatWasPendingDeletionIsNotDeletedAgain() {
    kms.scheduleDeletion(arn);
    assertEquals(KeyState.DISABLED, restored());
  }

  @Test
  void newStoreGetsTheKeyAsItWas() {
    target
        .write(List.of(new KeyUseTable(target).start(Samples.NOW.toEpochMilli() + 1)))
        .toCompletableFuture()
        .join();
    assertEquals(KeyState.ENABLED, restored());
  }

  @Test
  void restoreWarnsOfRetiredMaterial() {
    var saved = kms.ring.read(key.rowId()).orElseThrow();
    assertEquals("", KeyRestore.warning(new KeyStates(table), saved, key.value().current().id()));
    kms.service.retirement().rotateAndRetire(arn).toCompletableFuture().join();
    assertTrue(
        KeyRestore.warning(new KeyStates(table), saved, key.value().current().id())
            .contains("retire-key " + arn));
  }
}
