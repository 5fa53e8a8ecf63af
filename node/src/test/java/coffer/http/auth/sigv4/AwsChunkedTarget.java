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
  static final String TRAILER = "x-amz-checksum-crc32";
  private static final ChecksumAlgorithm CRC32 = ChecksumAlgorithm.CRC32;

  @Override
  public boolean accepts(byte[] input) {
    int length = input.length == 0 ? 0 : Byte.toUnsignedInt(input[0]);
    return decoded(FuzzTarget.rest(input), length, Optional.empty()).isPresent();
  }

  static boolean hasTrailer(int decodedLength) {
    return decodedLength % 2 == 1;
  }

  /** Empty if the body is refused. */
  static Optional<ByteString> decoded(
      byte[] body, int length, Optional<PayloadSigning.SignedChunks> signing) {
    var whole = fromPieces(List.of(body), length, signing);
    assertEquals(whole, fromPieces(FuzzTarget.pieces(body), length, signing));
    whole.ifPresent(data -> assertEquals(length, data.size()));
    return whole;
  }

  private static Optional<ByteString> fromPieces(
      List<byte[]> pieces, int length, Optional<PayloadSigning.SignedChunks> signing) {
    var trailer = Optional.of(TRAILER).filter(_ -> hasTrailer(length));
    var declared =
        new DeclaredChecksums(trailer.map(_ -> CRC32), Optional.empty(), trailer, Optional.empty());
    var digests =
        new BodyDigests(
            new BodyDigests.Expected(
                OptionalLong.of(length), Optional.empty(), declared, CRC32, false));
    var chunks =
        new AwsChunks(
            signing.map(ChunkSignatures::new), length, trailer.isPresent(), trailer, digests);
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
