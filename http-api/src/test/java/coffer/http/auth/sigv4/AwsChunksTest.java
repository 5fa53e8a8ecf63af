package coffer.http.auth.sigv4;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.auth.Uploading;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.RequestBodies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the ways in which clients end the line of a trailing checksum. */
final class AwsChunksTest {
  private static final List<String> CHUNKS = List.of("1234", "56789");
  private static final String TRUE = "x-amz-checksum-crc32:y/Q5Jg==";
  private static final String FALSE = "x-amz-checksum-crc32:y/Q5Jw==";

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\n\r\n"})
  void unsignedTrailerIsChecked(String end) {
    assertEquals("123456789", unsigned(TRUE + end));
    assertEquals(
        S3Error.BadDigest, assertThrows(S3Exception.class, () -> unsigned(FALSE + end)).error());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\n\r\n", "\n"})
  void signedTrailerIsChecked(String end) {
    var wire = String.join("", Uploading.signed(CHUNKS, Optional.of(TRUE)));

    assertEquals(
        "123456789", decoded(Uploading.signing(true), wire.replace(TRUE + "\r\n", TRUE + end)));
    var changed = wire.replace(TRUE + "\r\n", FALSE + end);
    assertEquals(
        S3Error.SignatureDoesNotMatch,
        assertThrows(S3Exception.class, () -> decoded(Uploading.signing(true), changed)).error());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "\n\n\r\n", "\r\n\n", "\n\r\n\r\n", "\r\r\n"})
  void otherEndsAreRefused(String end) {
    assertEquals(400, assertThrows(S3Exception.class, () -> unsigned(TRUE + end)).error().status());
  }

  private static String unsigned(String trailer) {
    return decoded(new PayloadSigning.UnsignedChunks(), Uploading.unsigned(CHUNKS, trailer));
  }

  private static String decoded(PayloadSigning payload, String wire) {
    var headers =
        Map.of("x-amz-decoded-content-length", "9", "x-amz-trailer", "x-amz-checksum-crc32");
    var call = Uploading.whole(payload, headers, Uploading.latin1(wire));
    return RequestBodies.open(call, false).whole().orElseThrow().utf8String();
  }
}
