package coffer.http.auth.sigv4;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import coffer.http.fakes.Signer;
import coffer.http.wire.RawTarget;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The signatures of Coffer's own requests, compared with those of an independent signer. */
final class RequestSignerTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void signatureIsThatOfOtherClients() {
    var signer = new RequestSigner("AKID", "secret", Optional.empty(), "us-east-1", "s3");
    var query = CanonicalRequest.query(RawTarget.parseQuery("uploadId=a%20b&partNumber=1"));
    assertEquals("partNumber=1&uploadId=a%20b", query);
    var body = "text".getBytes(StandardCharsets.UTF_8);
    var headers = Map.of("host", "127.0.0.1", "range", "bytes=0-9");
    var path = "/bucket/a%20key";
    var signed = signer.sign("PUT", path, query, headers, body, NOW);
    var expected =
        new Signer("AKID", "secret", "s3")
            .sign("PUT", path + "?" + query, Map.of("range", "bytes=0-9"), body);
    assertEquals(signature(expected), signature(signed));
  }

  @ParameterizedTest
  @ValueSource(strings = {"content-encoding", "content-language", "cache-control", "x-amz-meta-a"})
  void listsAreSignedAsTheyAreSent(String name) {
    var signer = new RequestSigner("AKID", "secret", Optional.empty(), "us-east-1", "s3");
    var body = new byte[0];
    for (var list : List.of("gzip, br", "gzip,br", "gzip , br,zstd")) {
      var signed =
          signer.sign("PUT", "/b/k", "", Map.of("host", "127.0.0.1", name, list), body, NOW);
      var expected =
          new Signer("AKID", "secret", "s3").sign("PUT", "/b/k", Map.of(name, list), body);
      assertEquals(list, signed.get(name));
      assertEquals(signature(expected), signature(signed), list);
    }
  }

  /** boto3 signs so with {@code region_name=""}. */
  @Test
  void emptyRegionIsAccepted() {
    var signer = new RequestSigner("AKID", "secret", Optional.empty(), "", "s3");
    var headers = signer.sign("GET", "/", "", Map.of("host", "127.0.0.1"), new byte[0], NOW);
    assertAccepted(headers);
  }

  private static void assertAccepted(Map<String, String> headers) {
    var request =
        Requests.of(
            "GET",
            "/",
            headers.entrySet().stream()
                .map(header -> header.getKey() + ": " + header.getValue())
                .toArray(String[]::new));
    var verifier = new SigV4Verifier("eu-west-1", Clock.fixed(NOW, ZoneOffset.UTC));
    var signed = SignedRequest.parse(request).orElseThrow();
    assertInstanceOf(PayloadSigning.Hashed.class, verifier.verify(request, signed, "secret"));
  }

  private static String signature(Map<String, String> headers) {
    var authorization = headers.getOrDefault("authorization", "");
    return authorization
        .substring(authorization.indexOf("SignedHeaders="))
        .replace(" Signature", "Signature");
  }
}
