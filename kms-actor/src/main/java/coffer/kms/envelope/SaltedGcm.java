package coffer.kms.envelope;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-GCM for a secret whose uses nobody counts. With random nonces, GCM allows one key 2^32
 * records. Here each record has a key of its own, derived from the secret and a random salt, so the
 * same risk of a repetition is reached only after 2^48 records.
 *
 * <p>A record is the caller's header, the salt, the ciphertext and the tag. Its key is HKDF-Expand
 * of the secret, with the label and the salt as info, and its nonce is zero. The authenticated data
 * is the header, the salt and the caller's context.
 *
 * @param label a constant that names the kind of record
 */
public record SaltedGcm(String label) {
  public static final int SALT_BYTES = 16;
  public static final int TAG_BYTES = 16;

  private static final int KEY_BYTES = 32;
  private static final GCMParameterSpec ZERO_NONCE =
      new GCMParameterSpec(Byte.SIZE * TAG_BYTES, new byte[12]);

  /**
   * @param secret 32 bytes
   * @param context authenticated, but not part of the record
   */
  public byte[] seal(
      byte[] secret, byte[] header, byte[] context, byte[] plaintext, SecureRandom random) {
    var salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    int textAt = header.length + SALT_BYTES;
    var sealed = Arrays.copyOf(header, textAt + plaintext.length + TAG_BYTES);
    System.arraycopy(salt, 0, sealed, header.length, SALT_BYTES);
    try {
      cipher(Cipher.ENCRYPT_MODE, secret, sealed, textAt, context)
          .doFinal(plaintext, 0, plaintext.length, sealed, textAt);
      return sealed;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM failed to encrypt", e);
    }
  }

  /** The plaintext; empty unless {@link #seal} has made the record with this secret and context. */
  public Optional<byte[]> open(byte[] secret, byte[] sealed, int headerBytes, byte[] context) {
    int textAt = headerBytes + SALT_BYTES;
    if (sealed.length < textAt + TAG_BYTES) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, secret, sealed, textAt, context)
              .doFinal(sealed, textAt, sealed.length - textAt));
    } catch (AEADBadTagException other) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM failed to decrypt", e);
    }
  }

  private Cipher cipher(int mode, byte[] secret, byte[] sealed, int textAt, byte[] context)
      throws GeneralSecurityException {
    var name = label.getBytes(StandardCharsets.US_ASCII);
    var info = Arrays.copyOf(name, name.length + SALT_BYTES);
    System.arraycopy(sealed, textAt - SALT_BYTES, info, name.length, SALT_BYTES);
    var key = Hkdf.expand(secret, info, KEY_BYTES);
    try {
      var cipher = AesGcm.newCipher();
      cipher.init(mode, new SecretKeySpec(key, "AES"), ZERO_NONCE);
      cipher.updateAAD(sealed, 0, textAt);
      cipher.updateAAD(context);
      return cipher;
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }
}
