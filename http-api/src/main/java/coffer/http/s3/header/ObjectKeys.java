package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The validation of object keys: any text of 1 to 1,024 UTF-8 bytes. Keys are never interpreted as
 * paths; {@code ..} and {@code //} have no special meaning. See the AWS page "Naming Amazon S3
 * objects".
 */
public final class ObjectKeys {
  static final int MAX_BYTES = 1024;

  private ObjectKeys() {}

  /** Returns the object key of the request. */
  public static String of(S3Request request) {
    return check(
        request
            .key()
            .orElseThrow(
                () -> new S3Exception(S3Error.InvalidRequest, "The request names no object key.")));
  }

  /** Validates and returns the key; fails with KeyTooLongError or InvalidArgument. */
  public static String check(String key) {
    if (key.isEmpty()) {
      throw new S3Exception(S3Error.InvalidArgument, "An object key must not be empty.");
    }
    var length = bytes(key);
    if (length > MAX_BYTES) {
      throw new S3Exception(
          S3Error.KeyTooLongError,
          S3Error.KeyTooLongError.message(),
          Map.of("Size", Long.toString(length), "MaxSizeAllowed", Integer.toString(MAX_BYTES)));
    }
    return key;
  }

  private static int bytes(String key) {
    try {
      return StandardCharsets.UTF_8
          .newEncoder()
          .onMalformedInput(CodingErrorAction.REPORT)
          .encode(CharBuffer.wrap(key.toCharArray()))
          .remaining();
    } catch (CharacterCodingException e) {
      throw new S3Exception(S3Error.InvalidArgument, "An object key must be valid UTF-8.");
    }
  }
}
