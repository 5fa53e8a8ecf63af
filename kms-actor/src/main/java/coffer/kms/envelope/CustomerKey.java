package coffer.kms.envelope;

import coffer.kms.envelope.DataKeys.IssuedDataKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * A customer-provided key (SSE-C), which the client sends with each request. It is never stored.
 * The object keeps a seal, by which a wrong key is detected, and data keys wrapped under a key
 * derived from it.
 *
 * <pre>
 *   seal          salt (32, random) || HKDF(key, salt, "coffer/customer-key-seal/v1", 32)
 *   wrapping key  HKDF(key, salt, "coffer/customer-key/v1", 32)
 * </pre>
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/ServerSideEncryptionCustomerKeys.html">SSE-C</a>
 */
public final class CustomerKey {
  public static final int BYTES = 32;

  private static final int SALT_BYTES = 32;
  private static final int SEAL_BYTES = SALT_BYTES + Hkdf.HASH_BYTES;
  private static final byte[] SEAL_LABEL = ascii("coffer/customer-key-seal/v1");
  private static final byte[] WRAPPING_LABEL = ascii("coffer/customer-key/v1");
  private static final SecureRandom RANDOM = new SecureRandom();

  private final byte[] bytes;

  private CustomerKey(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * @throws IllegalArgumentException if the length is not {@link #BYTES}
   */
  public static CustomerKey copyOf(byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException(
          "customer-provided key must have 32 bytes, not " + bytes.length);
    }
    return new CustomerKey(bytes.clone());
  }

  /** Creates a new seal for one object or upload, in base64. */
  public String seal() {
    var salt = new byte[SALT_BYTES];
    RANDOM.nextBytes(salt);
    return Base64.getEncoder().encodeToString(sealed(salt));
  }

  private byte[] sealed(byte[] salt) {
    var seal = Arrays.copyOf(salt, SEAL_BYTES);
    var proof = Hkdf.derive(salt, bytes, SEAL_LABEL, Hkdf.HASH_BYTES);
    System.arraycopy(proof, 0, seal, SALT_BYTES, proof.length);
    return seal;
  }

  /** Whether the seal was created with this key. */
  public boolean matches(String seal) {
    var stored = Base64.getDecoder().decode(seal);
    return MessageDigest.isEqual(stored, sealed(Arrays.copyOf(stored, SALT_BYTES)));
  }

  /** The sealed key that stands for this customer key in the metadata of data keys. */
  public static SealedKey sealedKey(String seal) {
    return new SealedKey(
        SealedKey.Purpose.CUSTOMER_KEY, "", Map.of(), Base64.getDecoder().decode(seal));
  }

  /** Creates a data key, like {@link DataKeys#issue}. */
  public IssuedDataKey issue(SealedKey under, KeyBinding binding) {
    var key = DataKey.generate(RANDOM);
    var wrapping = wrappingKey(under);
    var wrapped = KeyWrap.wrap(wrapping, key.bytes(), binding.bytes(), RANDOM);
    Arrays.fill(wrapping, (byte) 0);
    return new IssuedDataKey(key, wrapped);
  }

  /**
   * Decrypts a data key created by {@link #issue}.
   *
   * @throws TamperedException if it was wrapped under another key or for another stream
   */
  public DataKey open(SealedKey under, byte[] wrapped, KeyBinding binding) {
    var wrapping = wrappingKey(under);
    try {
      var key = KeyWrap.unwrap(wrapping, wrapped, binding.bytes());
      var opened = DataKey.copyOf(key);
      Arrays.fill(key, (byte) 0);
      return opened;
    } finally {
      Arrays.fill(wrapping, (byte) 0);
    }
  }

  /** Whether the sealed key stands for this key. */
  public boolean matches(SealedKey under) {
    return MessageDigest.isEqual(under.blob(), sealed(Arrays.copyOf(under.blob(), SALT_BYTES)));
  }

  /** Derives the keys of checksums, like {@link DataKeys#checksumKeys}. This key must match. */
  public List<ChecksumKey> checksumKeys(SealedKey under, List<ChecksumKey.Source> sources) {
    var wrapping = wrappingKey(under);
    try {
      return ChecksumKey.derive(wrapping, sources);
    } finally {
      Arrays.fill(wrapping, (byte) 0);
    }
  }

  private byte[] wrappingKey(SealedKey under) {
    return Hkdf.derive(
        Arrays.copyOf(under.blob(), SALT_BYTES), bytes, WRAPPING_LABEL, KeyWrap.KEY_BYTES);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public String toString() {
    return "CustomerKey[secret]";
  }
}
