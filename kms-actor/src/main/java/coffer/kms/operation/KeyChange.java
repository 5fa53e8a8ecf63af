package coffer.kms.operation;

import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.ring.KeyRecord;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** The change of an existing key, as made by operations with an empty response. */
public final class KeyChange {
  private KeyChange() {}

  /**
   * Changes a key in a transaction. An unchanged record is written too, since only the write shows
   * that this node's row is current.
   *
   * @param keyId a valid key ID or key ARN
   * @param change authorizes the call and returns the new record; called again after a conflict
   */
  public static CompletionStage<EmptyResponse> run(
      KmsEnvironment kms, String keyId, KmsCallContext call, UnaryOperator<KeyRecord> change) {
    return kms.transaction().run(() -> decide(kms, keyId, call, change));
  }

  /** The same for a change that stores text of the client's choice. */
  public static CompletionStage<EmptyResponse> runWithinQuota(
      KmsEnvironment kms, String keyId, KmsCallContext call, UnaryOperator<KeyRecord> change) {
    return kms.transaction().runWithinQuota(() -> decide(kms, keyId, call, change));
  }

  private static KeyRingTransaction.Change<EmptyResponse> decide(
      KmsEnvironment kms, String keyId, KmsCallContext call, UnaryOperator<KeyRecord> change) {
    var key = kms.keys().findById(keyId, call);
    return KeyRingTransaction.Change.of(
        kms.table().change(key, change.apply(key.value())), new EmptyResponse());
  }
}
