package coffer.reader;

import static coffer.reader.Primitives.concat;
import static coffer.reader.Primitives.u32;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;

/** What has been recognized in the bytes of index files and logs. Binary fields are in hex. */
final class FoundRows {
  private static final HexFormat HEX = HexFormat.of();
  private static final Pattern MATERIAL =
      Pattern.compile("\\{\"id\":\"([0-9a-f]{64})\",\"sealed\":\"([A-Za-z0-9+/=]{56})\"");

  /** The beginning of a ciphertext blob of either version. */
  private static final Pattern BLOB =
      Pattern.compile("[\\x01\\x02]..(arn:aws:kms:|coffer:store)", Pattern.DOTALL);

  /** The least size of a ciphertext blob without its key's ARN and its ciphertext. */
  private static final int BLOB_FIXED_BYTES = 63;

  record Material(String id, String sealed) {}

  /** A ciphertext blob of the key service, with its encryption context as it is authenticated. */
  record SealedKey(String blob, String context) {}

  record Extent(String streamId, int length, String wrappedKeys, String headers) {}

  final Set<Material> materials = new HashSet<>();
  final Set<SealedKey> sealedKeys = new HashSet<>();
  final Set<Extent> extents = new HashSet<>();
  final Set<String> bucketIds = new HashSet<>();

  /** Tries to read a record wherever one could begin. */
  void search(byte[] file) {
    var text = new String(file, ISO_8859_1);
    MATERIAL
        .matcher(text)
        .results()
        .forEach(m -> materials.add(new Material(m.group(1), m.group(2))));
    for (int at = text.indexOf(1); at >= 0 && at + 32 < file.length; at = text.indexOf(1, at + 1)) {
      if (file[at + 18] == 12 && text.substring(at + 19, at + 31).matches("[0-9]+")) {
        bucketIds.add(HEX.formatHex(file, at + 1, at + 17));
      }
      var afterFlag = ByteBuffer.wrap(file).position(at + 1);
      if (file[at + 1] == 0 || file[at + 1] == 1) {
        attempt(() -> extents.add(extent(afterFlag)));
      }
    }
    BLOB.matcher(text).results().forEach(blob -> searchSealedKey(file, blob.start()));
  }

  /** A sealed key ends with its blob, so its beginning is found by going backwards. */
  private void searchSealedKey(byte[] file, int blobAt) {
    for (int at = blobAt - 3; at >= Math.max(0, blobAt - 600); at--) {
      var in = ByteBuffer.wrap(file).position(at);
      if (file[at] >= 0 && file[at] <= 3) {
        attempt(
            () -> {
              var key = sealedKey(in);
              int blobBytes = key.blob().length() / 2;
              require(in.position() - blobBytes == blobAt && blobBytes > 95);
              // Other rows name keys too, and the bytes before such a name can look like lengths.
              require(BLOB_FIXED_BYTES + in.getChar(blobAt + 1) <= blobBytes);
              sealedKeys.add(key);
            });
      }
    }
  }

  private static SealedKey sealedKey(ByteBuffer in) {
    in.get();
    bytes(in);
    int pairs = varint(in);
    require(pairs < 16);
    var context = u32(pairs);
    for (int text = 0; text < 2 * pairs; text++) {
      var nameOrValue = bytes(in);
      context = concat(context, u32(nameOrValue.length), nameOrValue);
    }
    return new SealedKey(HEX.formatHex(bytes(in)), HEX.formatHex(context));
  }

  private static Extent extent(ByteBuffer in) {
    boolean inBlob = in.get() == 1;
    if (inBlob) {
      take(in, 16);
      varint(in);
    }
    varint(in);
    int length = varint(in);
    var streamId = take(in, 16);
    if (in.get() == 1) {
      sealedKey(in);
    }
    var wrapped = bytes(in);
    var headers = bytes(in);
    require(
        (wrapped.length == 61 || wrapped.length == 122)
            && headers.length / 72 == wrapped.length / 61);
    return new Extent(
        HEX.formatHex(streamId), length, HEX.formatHex(wrapped), HEX.formatHex(headers));
  }

  private static byte[] bytes(ByteBuffer in) {
    return take(in, varint(in));
  }

  private static byte[] take(ByteBuffer in, int length) {
    require(length <= 1024);
    var bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static int varint(ByteBuffer in) {
    int number = 0;
    for (int shift = 0; ; shift += 7) {
      require(shift < 28);
      byte next = in.get();
      number |= (next & 0x7f) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  /** Has no stack trace, because most attempts end with it. */
  private static final class NotARecordException extends RuntimeException {
    NotARecordException() {
      super(null, null, false, false);
    }
  }

  private static void require(boolean plausible) {
    if (!plausible) {
      throw new NotARecordException();
    }
  }

  private static void attempt(Runnable reading) {
    try {
      reading.run();
    } catch (NotARecordException | BufferUnderflowException other) {
      // These bytes are something else.
    }
  }
}
