package coffer.kms.envelope;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The key that seals the checksums of one stream, or of one completion of an upload. It opens no
 * data, so it may be sent to the leader of the index. It is never stored.
 *
 * <p>A value is sealed by a pad that depends on its name, so a key must seal only one value under
 * each name. That holds since a stream never changes. The row's own code authenticates the result.
 *
 * @param secret 32 bytes
 */
@NullMarked
public record ChecksumKey(byte[] secret) {
  private static final byte[] OF_STREAM = ascii("coffer/checksum-key/v1");
  private static final byte[] OF_COMPLETION = ascii("coffer/completion-key/v1");

  /**
   * What a key is derived from, beside the plaintext of a sealed key.
   *
   * @param wrapped the data keys of a stream, one for each layer; empty for a completion
   * @param binding for a completion, with the id of the upload in place of that of a stream
   */
  public record Source(byte[] wrapped, KeyBinding binding) {
    public static Source ofCompletion(String bucketId, String uploadId) {
      return new Source(new byte[0], new KeyBinding(bucketId, uploadId));
    }

    public boolean isStream() {
      return wrapped.length > 0;
    }
  }

  /** The key of a stream, from its data keys: the inner one first. */
  public static ChecksumKey of(DataKey... layers) {
    var joined = new byte[layers.length * DataKey.BYTES];
    for (int at = 0; at < layers.length; at++) {
      System.arraycopy(layers[at].bytes(), 0, joined, at * DataKey.BYTES, DataKey.BYTES);
    }
    return ofDataKeys(joined);
  }

  private static ChecksumKey ofDataKeys(byte[] joined) {
    var key = new ChecksumKey(Hkdf.extract(OF_STREAM, joined));
    Arrays.fill(joined, (byte) 0);
    return key;
  }

  /**
   * @param wrappingKey the plaintext of a sealed key
   * @throws TamperedException if the data keys were wrapped under another key or binding
   */
  public static List<ChecksumKey> derive(byte[] wrappingKey, List<Source> sources) {
    return sources.stream().map(source -> derive(wrappingKey, source)).toList();
  }

  private static ChecksumKey derive(byte[] wrappingKey, Source source) {
    var binding = source.binding().bytes();
    if (!source.isStream()) {
      return new ChecksumKey(Hkdf.derive(OF_COMPLETION, wrappingKey, binding, Hkdf.HASH_BYTES));
    }
    int layers = Math.ceilDiv(source.wrapped().length, KeyWrap.WRAPPED_BYTES);
    var joined = new byte[layers * DataKey.BYTES];
    for (int at = 0; at < layers; at++) {
      int from = at * KeyWrap.WRAPPED_BYTES;
      var wrapped = Arrays.copyOfRange(source.wrapped(), from, from + KeyWrap.WRAPPED_BYTES);
      var layer = KeyWrap.unwrap(wrappingKey, wrapped, binding);
      System.arraycopy(layer, 0, joined, at * DataKey.BYTES, DataKey.BYTES);
      Arrays.fill(layer, (byte) 0);
    }
    return ofDataKeys(joined);
  }

  /** Seals a value, or opens a sealed one. Both have the same length. */
  public byte[] apply(String name, byte[] value) {
    var result = Hkdf.expand(secret, ascii(name), value.length);
    for (int at = 0; at < result.length; at++) {
      result[at] = (byte) (result[at] ^ value[at]);
    }
    return result;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public String toString() {
    return "ChecksumKey[secret]";
  }
}
