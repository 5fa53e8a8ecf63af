package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * New keys for the unchanged streams of an object.
 *
 * @param before the wrapped keys that the streams must still have, in order
 * @param sealedKey opens the new wrapped keys
 * @param wrappedKeys of the streams, in order
 */
public record NewKeys(
    List<byte[]> before,
    ObjectEncryption encryption,
    SealedKey sealedKey,
    List<byte[]> wrappedKeys) {
  private static final String TOO_MANY =
      "The object has too many parts for UpdateObjectEncryption: re-encrypt or copy it.";

  /** The refusal of keys whose extents do not fit into one log entry. */
  public static StoreException tooMany() {
    return new StoreException(Failure.INVALID_REQUEST, TOO_MANY);
  }

  /** Whether a failure is that of {@link #tooMany}, perhaps from another node. */
  public static boolean areTooMany(Throwable failure) {
    return StageFailure.cause(failure) instanceof StoreException refused
        && TOO_MANY.equals(refused.getMessage());
  }

  /** The refusal of new keys for a locked version. */
  public static StoreException locked() {
    return new StoreException(
        Failure.FORBIDDEN,
        "The encryption type for the specified object can't be updated because that object is"
            + " protected by S3 Object Lock.");
  }

  /**
   * Fails with AccessDenied if a version in compliance mode would get another KMS key, whose owner
   * could keep it from being read.
   *
   * @param now see {@link ObjectLock#complianceAfter}
   */
  public static void requireMovable(
      ObjectInfo version, ObjectEncryption target, Optional<Instant> now) {
    if (!version.encryption().kmsKeyArn().equals(target.kmsKeyArn())
        && ObjectLock.of(version.headers()).complianceAfter(now).isPresent()) {
      throw locked();
    }
  }
}
