package coffer.node.index;

import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The keys that objects of a backup need in a cluster that is in use. A KMS key may have been
 * deleted so that nobody reads them again: it comes back only if the operator asks for it. Coffer's
 * own key, of which a new cluster has made another, always gets the backup's material too.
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
   */
  public static CompletionStage<Boolean> ensure(KeyRing ring, KeyRing.Row saved, boolean asked) {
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
    var write =
        new KeyRing.Write(
            saved.id(),
            present.map(KeyRing.Row::version).orElse(0L),
            CODEC.encode(with(key, materials)));
    return ring.write(List.of(write));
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
