package coffer.http.wire.sse;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.kms.envelope.CustomerKey;
import coffer.store.encryption.ObjectEncryption;
import java.util.Optional;

/**
 * The checks of SSE-C keys: an object, or the parts of an upload, require the key that the object
 * or upload was created with.
 */
public final class CustomerKeyRules {
  private CustomerKeyRules() {}

  /** Checks that an object may be read with the given key, or without one. */
  public static void requireToRead(ObjectEncryption stored, Optional<CustomerKey> key) {
    var seal = stored.customerKeySeal();
    if (seal.isEmpty()) {
      if (key.isPresent()) {
        throw new S3Exception(
            S3Error.InvalidRequest, "The encryption parameters are not applicable to this object.");
      }
      return;
    }
    if (key.isEmpty()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The object was stored using a form of Server Side Encryption. The correct parameters"
              + " must be provided to retrieve the object.");
    }
    if (!key.get().matches(seal.get())) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "Requests specifying Server Side Encryption with Customer provided keys must provide the"
              + " correct secret key.");
    }
  }

  /** As {@link #requireToRead}, for the source of a copy, where a wrong key is InvalidRequest. */
  public static void requireToCopy(ObjectEncryption stored, Optional<CustomerKey> key) {
    requireSame(stored, key);
    requireToRead(stored, key);
  }

  /** Checks that a part may be added with the given key, or without one. */
  public static void requireForPart(ObjectEncryption upload, Optional<CustomerKey> key) {
    var seal = upload.customerKeySeal();
    if (seal.isPresent() != key.isPresent()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The multipart upload initiate requested encryption. Subsequent part requests must"
              + " include the appropriate encryption parameters.");
    }
    requireSame(upload, key);
  }

  /**
   * Checks the key of a request that lists or completes an upload. Clients may omit it, unless the
   * request would show checksums of the plaintext or confirm a guess of them.
   */
  public static void requireForUpload(
      ObjectEncryption upload, Optional<CustomerKey> key, boolean withChecksums) {
    if (key.isPresent()) {
      requireForPart(upload, key);
    } else if (withChecksums && upload.customerKeySeal().isPresent()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The multipart upload initiate requested encryption. Requests that involve its checksums"
              + " must include the appropriate encryption parameters.");
    }
  }

  /** Whether data is under an SSE-C key other than the given one, so its checksums are secret. */
  public static boolean lacksKey(ObjectEncryption stored, Optional<CustomerKey> key) {
    return stored
        .customerKeySeal()
        .filter(seal -> key.isEmpty() || !key.get().matches(seal))
        .isPresent();
  }

  private static void requireSame(ObjectEncryption stored, Optional<CustomerKey> key) {
    var seal = stored.customerKeySeal();
    if (seal.isPresent() && key.isPresent() && !key.get().matches(seal.get())) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The provided encryption parameters did not match the ones used originally.");
    }
  }
}
