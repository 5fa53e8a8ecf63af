package coffer.http.auth.sigv4;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.fuzz.FuzzTarget;
import coffer.http.error.S3Exception;
import coffer.http.wire.checksum.BodyDigests;
import coffer.http.wire.checksum.DeclaredChecksums;
import coffer.store.checksum.ChecksumAlgorithm;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.util.ByteString;

/**
 * An unsigned body, after a byte with its decoded length. The result must have that length, and
 * must not depend on how the data arrives.
 */
public final class AwsChunkedTarget implements FuzzTarget {
  private static final Optional<String> TRAILER = Optional.of("x-amz-checksum-crc32");
  private static final ChecksumAlgorithm CRC32 = ChecksumAlgorithm.CRC32;

  @Override
  public boolean accepts(byte[] input) {
    int length = input.length == 0 ? 0 : Byte.toUnsignedInt(input[0]);
    var body = FuzzTarget.rest(input);
    var whole = decoded(List.of(body), length);
    assertEquals(whole, decoded(FuzzTarget.pieces(body), length));
    whole.ifPresent(data -> assertEquals(length, data.size()));
    return whole.isPresent();
  }

  /** A body of an odd length has a trailer. */
  private static Optional<ByteString> decoded(List<byte[]> pieces, int length) {
    var trailer = TRAILER.filter(_ -> length % 2 == 1);
    var declared =
        new DeclaredChecksums(trailer.map(_ -> CRC32), Optional.empty(), trailer, Optional.empty());
    var digests =
        new BodyDigests(
            new BodyDigests.Expected(
                OptionalLong.of(length), Optional.empty(), declared, CRC32, false));
    var chunks = new AwsChunks(Optional.empty(), length, trailer.isPresent(), trailer, digests);
    var data = ByteString.createBuilder();
    try {
      pieces.forEach(piece -> chunks.decode(piece).forEach(data::append));
      chunks.finish();
      return Optional.of(data.result());
    } catch (S3Exception refused) {
      return Optional.empty();
    }
  }
}
