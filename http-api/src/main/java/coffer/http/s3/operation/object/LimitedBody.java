package coffer.http.s3.operation.object;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.object.Body;
import coffer.store.object.TransferPace;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * An upload with a maximum size. A larger declared length is rejected before any data is read, an
 * undeclared one as soon as the limit is exceeded.
 *
 * @param max maximum size in bytes
 */
public record LimitedBody(Body inner, long max) implements Body {
  /** Maximum size of a PUT, part, append or copy: 5 GiB. */
  public static final long MAX_UPLOAD = 5L << 30;

  public static Body of(Body inner) {
    return of(inner, MAX_UPLOAD);
  }

  public static Body of(Body inner, long max) {
    var length = inner.length();
    if (length.isEmpty()) {
      return new LimitedBody(inner, max);
    }
    if (length.getAsLong() > max) {
      throw tooLarge(length.getAsLong(), max);
    }
    return inner;
  }

  @Override
  public OptionalLong length() {
    return inner.length();
  }

  @Override
  public Source<ByteString, NotUsed> bytes() {
    return inner
        .bytes()
        .statefulMapConcat(
            () -> {
              var seen = new long[1];
              return bytes -> {
                seen[0] += bytes.size();
                if (seen[0] > max) {
                  throw tooLarge(seen[0], max);
                }
                return List.of(bytes);
              };
            });
  }

  @Override
  public CompletionStage<Digests> digests() {
    return inner.digests();
  }

  @Override
  public TransferPace pace() {
    return inner.pace();
  }

  private static S3Exception tooLarge(long size, long max) {
    return new S3Exception(
        S3Error.EntityTooLarge,
        S3Error.EntityTooLarge.message(),
        Map.of("ProposedSize", Long.toString(size), "MaxSizeAllowed", Long.toString(max)));
  }
}
