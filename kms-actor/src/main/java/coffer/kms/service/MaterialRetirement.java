package coffer.kms.service;

import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KeyStates;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The operator's rotation of a key whose material has leaked. Unlike RotateKeyOnDemand, it works on
 * keys of any account and in any state, asks no policy, has no quota, and {@linkplain KeyStates
 * retires} the earlier materials.
 */
public final class MaterialRetirement {
  private final KmsEnvironment kms;
  private final KeyStates states;

  MaterialRetirement(KmsEnvironment kms) {
    this.kms = kms;
    states = new KeyStates(kms.table());
  }

  /**
   * Gives a symmetric encryption key new material, and retires all others in the same write. A key
   * with imported material keeps its current one, since only its owner can supply another.
   *
   * @param keyArn of the key, or {@link coffer.kms.key.StoreKey#NAME}
   * @return the key as it is now
   */
  public CompletionStage<KeyRecord> rotateAndRetire(String keyArn) {
    try {
      return kms.transaction().run(() -> change(keyArn));
    } catch (KmsException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private KeyRingTransaction.Change<KeyRecord> change(String keyArn) {
    var stored = states.stored(keyArn).orElseThrow(() -> states.absent(keyArn));
    var key = stored.value();
    KeyStateRules.requireRotatable(key);
    if (key.external() == null) {
      // An on-demand rotation would use up one of the 25 that the key's owner has.
      key =
          key.rotatedTo(
              kms.materials().generate(key.spec(), key.arn(), KeyMaterial.Origin.AUTOMATIC));
    }
    var writes = new ArrayList<>(states.retirements(key, kms.clock().millis()));
    writes.add(kms.table().change(stored, key));
    return new KeyRingTransaction.Change<>(writes, key);
  }
}
