package coffer.http.auth;

import coffer.kms.mac.HmacSha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The encryption of tickets in tokens, under a key of the cluster. Thread-safe.
 *
 * <p>Token, base64url without padding, canonical:
 *
 * <pre>
 * byte 0       version, 1
 * bytes 1-32   salt, random
 * bytes 33-    AES-256-GCM of the ticket, with a 16-byte tag at the end
 * </pre>
 *
 * The sealing key is {@code HMAC-SHA256(token key, salt)}: each key encrypts only one ticket, so
 * that a constant nonce of twelve zero bytes is safe. Version and salt are authenticated.
 */
final class TokenSeal {
  private static final byte VERSION = 1;
  private static final int SALT_BYTES = 32;
  private static final int TAG_BITS = 128;
  private static final byte[] NONCE = new byte[12];
  private static final String ID_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

  private final String kind;
  private final SecureRandom random;
  private volatile Keys keys;

  private record Keys(byte[] token, byte[] secret) {
    static Keys of(byte[] key, String kind) {
      return new Keys(derived(key, kind + " token 1"), derived(key, kind + " secret 1"));
    }
  }

  /**
   * @param key 32 secret bytes shared by all nodes
   * @param kind separates the kinds of tokens under the same key
   */
  TokenSeal(byte[] key, String kind, SecureRandom random) {
    this.kind = kind;
    this.random = random;
    keys = Keys.of(key, kind);
  }

  /** Changes the key, which ends all tokens and secrets of the one before. */
  void rekey(byte[] key) {
    keys = Keys.of(key, kind);
  }

  private static byte[] derived(byte[] key, String purpose) {
    return HmacSha256.of(key, ("coffer " + purpose).getBytes(StandardCharsets.US_ASCII));
  }

  String seal(byte[] ticket) {
    var header = new byte[1 + SALT_BYTES];
    random.nextBytes(header);
    header[0] = VERSION;
    try {
      var cipher = cipher(Cipher.ENCRYPT_MODE, header);
      var token = Arrays.copyOf(header, header.length + cipher.getOutputSize(ticket.length));
      cipher.doFinal(ticket, 0, ticket.length, token, header.length);
      return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("AES-256-GCM is not available", impossible);
    }
  }

  /** Decrypts the ticket in a token; empty if the token was not issued by this cluster. */
  Optional<byte[]> open(String token) {
    try {
      var sealed = Base64.getUrlDecoder().decode(token);
      // The decoder ignores unused bits in the last character, but a modified token must be
      // rejected.
      var canonical = Base64.getUrlEncoder().withoutPadding().encodeToString(sealed);
      if (!canonical.equals(token) || sealed.length <= 1 + SALT_BYTES || sealed[0] != VERSION) {
        return Optional.empty();
      }
      var header = Arrays.copyOf(sealed, 1 + SALT_BYTES);
      var cipher = cipher(Cipher.DECRYPT_MODE, header);
      return Optional.of(cipher.doFinal(sealed, header.length, sealed.length - header.length));
    } catch (IllegalArgumentException | GeneralSecurityException unreadable) {
      return Optional.empty();
    }
  }

  private Cipher cipher(int mode, byte[] header) throws GeneralSecurityException {
    var salt = Arrays.copyOfRange(header, 1, header.length);
    var key = new SecretKeySpec(HmacSha256.of(keys.token, salt), "AES");
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, NONCE));
    cipher.updateAAD(header);
    return cipher;
  }

  /** Derives the secret access key that belongs to an access key ID. */
  String secret(String accessKeyId) {
    var bytes = HmacSha256.of(keys.secret, accessKeyId.getBytes(StandardCharsets.UTF_8));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Derives up to 32 characters for an access key ID from a text, which they do not reveal. */
  String code(String text, int chars) {
    var bytes = HmacSha256.of(keys.secret, text.getBytes(StandardCharsets.UTF_8));
    var code = new StringBuilder();
    for (int i = 0; i < chars; i++) {
      code.append(ID_ALPHABET.charAt(Byte.toUnsignedInt(bytes[i]) % ID_ALPHABET.length()));
    }
    return code.toString();
  }

  /**
   * Generates an ID in the form of temporary credentials of STS: {@code ASIA} and 80 random bits.
   */
  String newAccessKeyId() {
    var id = new StringBuilder("ASIA");
    for (int i = 0; i < 16; i++) {
      id.append(ID_ALPHABET.charAt(random.nextInt(ID_ALPHABET.length())));
    }
    return id.toString();
  }
}
