package coffer.kms.key;

import coffer.kms.envelope.SaltedGcm;
import coffer.kms.key.KmsException.Code;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The ciphertext returned by Encrypt and GenerateDataKey, which identifies the key and key material
 * it was encrypted with.
 *
 * <pre>
 *   0       1   version, 2
 *   1       2   n, length of the key's ARN
 *   3       n   the ARN, ASCII
 *   3+n    32   ID of the key material
 *   35+n   16   salt, random
 *   51+n    m   ciphertext, as long as the plaintext
 *   51+n+m 16   tag
 * </pre>
 *
 * Integers are big-endian. The cipher is {@link SaltedGcm}, with the canonical encryption context.
 * Version 1 has a random nonce of 12 bytes in place of the salt, and is encrypted by the material
 * itself.
 *
 * @param materialId 64 hex digits
 * @param header everything before the ciphertext
 * @param nonce the salt, or the nonce of version 1
 * @param sealed ciphertext and tag
 */
public record CiphertextBlob(
    String keyArn, String materialId, byte[] header, byte[] nonce, byte[] sealed) {
  static final byte WITH_NONCE = 1;
  static final byte WITH_SALT = 2;
  static final int ARN_OFFSET = 3;
  static final int ARN_BYTES_MAX = 256;
  static final int MATERIAL_ID_BYTES = 32;
  static final int NONCE_BYTES = 12;
  static final int TAG_BYTES = 16;

  /** Everything before the salt or nonce. */
  static byte[] prefix(byte version, String keyArn, String materialId) {
    var arn = keyArn.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(ARN_OFFSET + arn.length + MATERIAL_ID_BYTES)
        .put(version)
        .putShort((short) arn.length)
        .put(arn)
        .put(HexFormat.of().parseHex(materialId))
        .array();
  }

  /**
   * @throws KmsException InvalidCiphertextException if the bytes are not a ciphertext blob
   */
  public static CiphertextBlob parse(byte[] bytes) {
    if (bytes.length < ARN_OFFSET || (bytes[0] != WITH_NONCE && bytes[0] != WITH_SALT)) {
      throw invalid();
    }
    int arnBytes = ByteBuffer.wrap(bytes).getShort(1);
    int idAt = ARN_OFFSET + arnBytes;
    int textAt =
        idAt + MATERIAL_ID_BYTES + (bytes[0] == WITH_SALT ? SaltedGcm.SALT_BYTES : NONCE_BYTES);
    if (arnBytes < 1 || arnBytes > ARN_BYTES_MAX || bytes.length < textAt + TAG_BYTES) {
      throw invalid();
    }
    return new CiphertextBlob(
        new String(bytes, ARN_OFFSET, arnBytes, StandardCharsets.US_ASCII),
        HexFormat.of().formatHex(bytes, idAt, idAt + MATERIAL_ID_BYTES),
        Arrays.copyOf(bytes, textAt),
        Arrays.copyOfRange(bytes, idAt + MATERIAL_ID_BYTES, textAt),
        Arrays.copyOfRange(bytes, textAt, bytes.length));
  }

  boolean hasSalt() {
    return header[0] == WITH_SALT;
  }

  /** The whole blob. */
  byte[] bytes() {
    return ByteBuffer.allocate(header.length + sealed.length).put(header).put(sealed).array();
  }

  /** The length of the {@link #prefix}. */
  int prefixBytes() {
    return header.length - nonce.length;
  }

  /** The error for ciphertexts that cannot be decrypted. Like KMS, it gives no reason. */
  public static KmsException invalid() {
    return new KmsException(Code.InvalidCiphertextException, "");
  }
}
