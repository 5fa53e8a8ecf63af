package coffer.reader;

import static coffer.reader.Primitives.concat;
import static coffer.reader.Primitives.u32;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One segment of a stream whose data keys are known.
 *
 * @param layers one, or the inner and then the outer layer of DSSE-KMS
 */
record Segment(List<Layer> layers, int index, int plainBytes, boolean last) {
  /** The keys of one layer of a stream. */
  static final class Layer {
    private final byte[] key;
    private final byte[] noncePrefix;
    private final byte[] binding;

    Layer(byte[] dataKey, byte[] header, byte[] binding) {
      var info = concat(Primitives.utf8("coffer/segment/v1"), binding);
      this.key = Primitives.hkdf(Arrays.copyOfRange(header, 1, 33), dataKey, info);
      this.noncePrefix = Arrays.copyOfRange(header, 33, 40);
      this.binding = binding;
    }
  }

  /** Turns the first bytes of the plaintext into those of the ciphertext, or the reverse. */
  byte[] applyKeyStream(byte[] beginning) {
    var text = beginning;
    for (var layer : layers) {
      text = Primitives.gcmWithoutTag(layer.key, nonce(layer), text);
    }
    return text;
  }

  /** Decrypts the segment at a position, if all of it is there and its tags are right. */
  Optional<byte[]> decrypt(byte[] file, int at) {
    var text = Optional.of(Arrays.copyOfRange(file, at, at + plainBytes + 16 * layers.size()));
    for (var layer : layers.reversed()) {
      var authenticated = concat(new byte[] {1}, layer.binding, u32(index));
      text = text.flatMap(bytes -> Primitives.gcm(layer.key, nonce(layer), authenticated, bytes));
    }
    return text;
  }

  private byte[] nonce(Layer layer) {
    return Primitives.nonce(layer.noncePrefix, index, last);
  }
}
