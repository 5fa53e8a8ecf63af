package coffer.kms.key;

import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyUsage;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Coffer's own key, which protects all objects encrypted with SSE-S3. Clients cannot refer to it:
 * it has no ARN, appears in no list, and its use is not a KMS call.
 */
public final class StoreKey {
  /** The identifier used in place of an ARN. */
  public static final String NAME = "coffer:store";

  private final KmsEnvironment kms;

  public StoreKey(KmsEnvironment kms) {
    this.kms = kms;
  }

  public Optional<KeyRecord> existing() {
    return kms.table().storeKey().map(stored -> stored.value());
  }

  /** Returns the key and creates it on first use. */
  public CompletionStage<KeyRecord> ensure() {
    return kms.transaction()
        .run(
            () -> {
              var now = existing();
              if (now.isPresent()) {
                return KeyRingTransaction.Change.none(now.get());
              }
              var key = newKey();
              return KeyRingTransaction.Change.of(kms.table().storeKeyCreation(key), key);
            })
        .exceptionally(StoreKey::unstored);
  }

  /** The first object of a store may meet a full disk, or an index without a quorum. */
  private static KeyRecord unstored(Throwable failure) {
    throw StageFailure.cause(failure) instanceof KmsException refused
        ? refused
        : new KmsException(
            KmsException.Code.DependencyTimeoutException,
            "The store's own key cannot be saved: " + Reason.of(failure));
  }

  private KeyRecord newKey() {
    var material =
        kms.materials().generate(KeySpec.SYMMETRIC_DEFAULT, NAME, KeyMaterial.Origin.FIRST);
    return new KeyRecord(
        "",
        "store",
        NAME,
        true,
        KeyState.ENABLED,
        KeySpec.SYMMETRIC_DEFAULT,
        KeyUsage.ENCRYPT_DECRYPT,
        "",
        kms.clock().millis(),
        null,
        0,
        "",
        KeyRecord.Rotation.OFF,
        List.of(material),
        Map.of(),
        null);
  }
}
