package coffer.reader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The ciphers that the formats name, taken from the JDK. A wrong key gives an empty result. */
final class Primitives {
  private Primitives() {}

  static byte[] hkdf(byte[] salt, byte[] key, byte[] info) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(HKDFParameterSpec.ofExtract().addSalt(salt).addIKM(key).thenExpand(info, 32));
    } catch (GeneralSecurityException unsupported) {
      throw new IllegalStateException(unsupported);
    }
  }

  static byte[] derived(byte[] rootKey, String purpose) {
    return hkdf(utf8("coffer/root-key/v1"), rootKey, utf8(purpose));
  }

  static Optional<byte[]> unwrapByRootKey(byte[] rootKey, String purpose, byte[] wrapped) {
    var key = derived(rootKey, "coffer/wrap/v1/" + purpose);
    return decrypt("KWP", key, null, null, Arrays.copyOfRange(wrapped, 1, wrapped.length));
  }

  static Optional<byte[]> gcm(byte[] key, byte[] nonce, byte[] authenticated, byte[] ciphertext) {
    return decrypt("GCM", key, new GCMParameterSpec(128, nonce), authenticated, ciphertext);
  }

  /** Decrypts a salted record, whose salt follows a header. */
  static Optional<byte[]> salted(
      byte[] secret, byte[] label, byte[] sealed, int headerBytes, byte[] context) {
    int textAt = headerBytes + 16;
    var info = concat(label, Arrays.copyOfRange(sealed, headerBytes, textAt));
    try {
      return gcm(
          KDF.getInstance("HKDF-SHA256")
              .deriveData(HKDFParameterSpec.expandOnly(new SecretKeySpec(secret, "AES"), info, 32)),
          new byte[12],
          concat(Arrays.copyOf(sealed, textAt), context),
          Arrays.copyOfRange(sealed, textAt, sealed.length));
    } catch (GeneralSecurityException unsupported) {
      throw new IllegalStateException(unsupported);
    }
  }

  /** Encrypts or decrypts the beginning of a GCM message, without its tag. */
  static byte[] gcmWithoutTag(byte[] key, byte[] nonce, byte[] text) {
    return decrypt("CTR", key, new IvParameterSpec(concat(nonce, u32(2))), null, text)
        .orElseThrow();
  }

  private static Optional<byte[]> decrypt(
      String mode, byte[] key, AlgorithmParameterSpec nonce, byte[] authenticated, byte[] text) {
    try {
      var cipher = Cipher.getInstance("AES/" + mode + "/NoPadding", "SunJCE");
      cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"), nonce);
      if (authenticated != null) {
        cipher.updateAAD(authenticated);
      }
      return Optional.of(cipher.doFinal(text));
    } catch (BadPaddingException | IllegalBlockSizeException wrongKey) {
      return Optional.empty();
    } catch (GeneralSecurityException unsupported) {
      throw new IllegalStateException(unsupported);
    }
  }

  /** The nonce of a segment, in a stream and in a file of a backup. */
  static byte[] nonce(byte[] prefix, int segment, boolean last) {
    return concat(prefix, u32(segment), new byte[] {(byte) (last ? 1 : 0)});
  }

  static byte[] u32(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }

  static byte[] concat(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }
}
