package coffer.kms.actor;

import coffer.kms.envelope.TamperedException;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.stage.StageFailure;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The conversion of failures to errors for the caller: KMS errors unchanged, all others without
 * details.
 */
final class KmsActorFailures {
  private KmsActorFailures() {}

  static KmsException of(@Nullable Throwable failure, Logger log) {
    return switch (failure == null ? null : StageFailure.cause(failure)) {
      case KmsException refused -> refused;
      case TamperedException ignored ->
          new KmsException(Code.InvalidCiphertextException, "The data key does not open.");
      case null, default -> {
        log.error("Failed to create or decrypt a key", failure);
        yield new KmsException(Code.KMSInternalException, "The key service failed.");
      }
    };
  }
}
