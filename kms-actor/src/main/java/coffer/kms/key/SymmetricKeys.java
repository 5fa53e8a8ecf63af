package coffer.kms.key;

import coffer.kms.envelope.EncryptionContext;
import coffer.kms.envelope.SaltedGcm;
import coffer.kms.ring.KeyRecord;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encryption and decryption with the material of symmetric keys. Each use derives a key of its own
 * ({@link SaltedGcm}). The material is unsealed for each use and cleared afterwards.
 */
public final class SymmetricKeys {
  private static final SaltedGcm SALTED = new SaltedGcm("coffer/kms-use/v2");

  private final MaterialSealer sealer;
  private final SecureRandom random;
  private final BooleanSupplier allReadSalts;

  /**
   * @param allReadSalts false while a node of the cluster reads only version 1 of {@link
   *     CiphertextBlob}
   */
  SymmetricKeys(MaterialSealer sealer, SecureRandom random, BooleanSupplier allReadSalts) {
    this.sealer = sealer;
    this.random = random;
    this.allReadSalts = allReadSalts;
  }

  /** Encrypts with the key's current material and returns an encoded {@link CiphertextBlob}. */
  public byte[] encrypt(KeyRecord key, byte[] plaintext, Map<String, String> context) {
    var material = key.current();
    boolean salted = allReadSalts.getAsBoolean();
    var header =
        CiphertextBlob.prefix(
            salted ? CiphertextBlob.WITH_SALT : CiphertextBlob.WITH_NONCE,
            key.arn(),
            material.id());
    var canonical = EncryptionContext.canonical(context);
    var secret = sealer.open(material.sealed(), key.arn(), material.id());
    try {
      return salted
          ? SALTED.seal(secret, header, canonical, plaintext, random)
          : encryptWithNonce(secret, header, canonical, plaintext);
    } finally {
      Arrays.fill(secret, (byte) 0);
    }
  }

  /**
   * @throws KmsException InvalidCiphertextException if the ciphertext belongs to another key, was
   *     modified, or has a different encryption context
   */
  public byte[] decrypt(KeyRecord key, CiphertextBlob blob, Map<String, String> context) {
    var material = key.material(blob.materialId()).orElseThrow(CiphertextBlob::invalid);
    var canonical = EncryptionContext.canonical(context);
    var secret = sealer.open(material.sealed(), key.arn(), material.id());
    try {
      return blob.hasSalt()
          ? SALTED
              .open(secret, blob.bytes(), blob.prefixBytes(), canonical)
              .orElseThrow(CiphertextBlob::invalid)
          : decryptWithNonce(secret, blob, canonical);
    } finally {
      Arrays.fill(secret, (byte) 0);
    }
  }

  private byte[] encryptWithNonce(byte[] secret, byte[] header, byte[] context, byte[] plaintext) {
    var nonce = new byte[CiphertextBlob.NONCE_BYTES];
    random.nextBytes(nonce);
    int textAt = header.length + nonce.length;
    var blob =
        ByteBuffer.allocate(textAt + plaintext.length + CiphertextBlob.TAG_BYTES)
            .put(header)
            .put(nonce)
            .array();
    try {
      withNonce(Cipher.ENCRYPT_MODE, secret, blob, textAt, context)
          .doFinal(plaintext, 0, plaintext.length, blob, textAt);
      return blob;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM failed to encrypt", e);
    }
  }

  private static byte[] decryptWithNonce(byte[] secret, CiphertextBlob blob, byte[] context) {
    var bytes = blob.bytes();
    int textAt = blob.header().length;
    try {
      return withNonce(Cipher.DECRYPT_MODE, secret, bytes, textAt, context)
          .doFinal(bytes, textAt, bytes.length - textAt);
    } catch (AEADBadTagException e) {
      throw CiphertextBlob.invalid();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM failed to decrypt", e);
    }
  }

  private static Cipher withNonce(int mode, byte[] secret, byte[] blob, int textAt, byte[] context)
      throws GeneralSecurityException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
    cipher.init(
        mode,
        new SecretKeySpec(secret, "AES"),
        new GCMParameterSpec(
            Byte.SIZE * CiphertextBlob.TAG_BYTES,
            blob,
            textAt - CiphertextBlob.NONCE_BYTES,
            CiphertextBlob.NONCE_BYTES));
    cipher.updateAAD(blob, 0, textAt);
    cipher.updateAAD(context);
    return cipher;
  }
}
