package coffer.kms.service;

import coffer.kms.key.KeyAccess;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsCallListener;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsParameters;
import coffer.kms.ring.KeyRecord;
import java.util.Map;
import java.util.Optional;

/**
 * The authorization of S3's uses of a key that need no KMS call. A refusal is reported as the call
 * that would have failed.
 */
record AuditedAccess(KeyAccess access, KmsCallListener listener) {
  /** Reports nothing. */
  boolean allows(String action, KeyRecord key, Map<String, String> context, KmsCallContext call) {
    try {
      access.require(action, key, call, KmsParameters.ofContext(context));
      return true;
    } catch (KmsException denied) {
      return false;
    }
  }

  /**
   * @throws KmsException AccessDeniedException
   */
  void require(String action, KeyRecord key, Map<String, String> context, KmsCallContext call) {
    try {
      access.require(action, key, call, KmsParameters.ofContext(context));
    } catch (KmsException denied) {
      report(action, key, context, call, Optional.of(denied.code().name()));
      throw denied;
    }
  }

  void report(
      String action,
      KeyRecord key,
      Map<String, String> context,
      KmsCallContext call,
      Optional<String> error) {
    listener.onCall(
        new KmsCallListener.Call(
            action.substring("kms:".length()),
            call.principal(),
            Optional.of(key.arn()),
            true,
            error,
            Map.of("keyId", key.arn(), "encryptionContext", context),
            call.origin()));
  }
}
