package coffer.node.index;

import coffer.kms.key.KeyStates;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyUseTable;
import coffer.kms.ring.RowCodec;
import coffer.node.index.decision.KeyDeletions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The keys that objects of a backup need in a cluster that is in use. A KMS key may have been
 * deleted so that nobody reads them again: it comes back only if the operator asks for it, and then
 * disabled. Coffer's own key, of which a new cluster has made another, always gets the backup's
 * material too.
 */
public final class KeyRestore {
  /** The row of Coffer's own key. */
  static final String STORE_KEY = "store-key";

  private static final RowCodec<KeyRecord> CODEC = new RowCodec<>(KeyRecord.class);

  private KeyRestore() {}

  /**
   * Completes with whether the ring has the key with all its material now.
   *
   * @param saved the key's row in the backup
   * @param asked whether a KMS key is to be restored
   * @param savedAt the time of the backup
   */
  public static CompletionStage<Boolean> ensure(
      KeyRing ring, KeyRing.Row saved, boolean asked, Instant savedAt) {
    var present = ring.read(saved.id());
    var key = CODEC.decode(present.orElse(saved).value());
    var lacking =
        CODEC.decode(saved.value()).materials().stream()
            .filter(material -> key.material(material.id()).isEmpty())
            .toList();
    if (present.isPresent() && lacking.isEmpty()) {
      return CompletableFuture.completedStage(true);
    }
    if (!asked && !saved.id().equals(STORE_KEY)) {
      return CompletableFuture.completedStage(false);
    }
    // The last material goes on encrypting.
    var materials = new ArrayList<>(lacking);
    materials.addAll(key.materials());
    var restored = with(key, materials);
    // A key that came back pending deletion would be deleted again at once.
    if (present.isEmpty()
        && !key.awsManaged()
        && (key.state() == KeyState.PENDING_DELETION || wasDeleted(ring, key, savedAt))) {
      restored = restored.withDeletionCancelled();
    }
    var write =
        new KeyRing.Write(
            saved.id(), present.map(KeyRing.Row::version).orElse(0L), CODEC.encode(restored));
    return ring.write(List.of(write));
  }

  /**
   * Tells a key that was deleted from one that a new store has never had. Earlier releases left no
   * tombstone, so a store that is older than the backup is taken to have had the key.
   */
  private static boolean wasDeleted(KeyRing ring, KeyRecord key, Instant savedAt) {
    return ring.read(KeyDeletions.tombstoneId(key)).isPresent()
        || new KeyUseTable(ring)
            .startMillis()
            .filter(start -> start < savedAt.toEpochMilli())
            .isPresent();
  }

  /** What the operator must know about objects that come back under a saved key; may be empty. */
  public static String warning(KeyStates keys, KeyRing.Row savedRow, String materialId) {
    var saved = CODEC.decode(savedRow.value());
    var warnings = new ArrayList<String>();
    keys.key(saved.arn())
        .filter(key -> key.state() != KeyState.ENABLED)
        .ifPresent(
            key ->
                warnings.add(
                    "the key %s is in the state %s: its objects cannot be read until its owner enables it"
                        .formatted(key.arn(), key.state().wireName())));
    if (keys.isRetired(materialId)) {
      warnings.add(
          savedRow.id().equals(STORE_KEY)
              ? "SSE-S3 objects come back under retired key material: run coffer rekey afterwards"
              : "objects come back under retired key material: run coffer retire-key %s afterwards"
                  .formatted(saved.arn()));
    }
    return String.join("; ", warnings);
  }

  private static KeyRecord with(KeyRecord key, List<KeyMaterial> materials) {
    return new KeyRecord(
        key.account(),
        key.keyId(),
        key.arn(),
        key.awsManaged(),
        key.state(),
        key.spec(),
        key.usage(),
        key.description(),
        key.createdMillis(),
        key.deletionMillis(),
        key.deletionWindowDays(),
        key.policy(),
        key.rotation(),
        materials,
        key.tags(),
        key.external());
  }
}
