package coffer.http.auth.sigv4;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests with the examples of the AWS pages "Signature Calculations for the Authorization Header"
 * and "Authenticating Requests: Using Query Parameters", and with variations of them.
 */
class SigV4VerifierTest {
  private static final String SECRET = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY";
  private static final Instant MADE = Instant.parse("2013-05-24T00:00:00Z");
  private static final String EMPTY =
      "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
  private static final String SCOPE = "AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request";
  private static final String PRESIGNED =
      "/test.txt?X-Amz-Algorithm=AWS4-HMAC-SHA256"
          + "&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1%2Fs3%2Faws4_request"
          + "&X-Amz-Date=20130524T000000Z&X-Amz-Expires=86400&X-Amz-SignedHeaders=host"
          + "&X-Amz-Signature="
          + "aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404";
  private static final String HOST = "Host: examplebucket.s3.amazonaws.com";

  @Test
  void getObjectExample() {
    assertEquals(new PayloadSigning.Hashed(EMPTY), verify(getObject(EMPTY), MADE));
  }

  @Test
  void putObjectExample() {
    var hash = "44ce7dd67c959e0d3524ffac1771dfbba87d2b6b4b4e99e42034a8b803f8b072";
    var request =
        Requests.of(
            "PUT",
            "/test%24file.text",
            HOST,
            "Date: Fri, 24 May 2013 00:00:00 GMT",
            "x-amz-date: 20130524T000000Z",
            "x-amz-storage-class: REDUCED_REDUNDANCY",
            "x-amz-content-sha256: " + hash,
            authorization(
                "date;host;x-amz-content-sha256;x-amz-date;x-amz-storage-class",
                "98ad721746da40c64f1a55b78f14c238d841ea1380cd77a1b5971af0ece108bd"));
    assertEquals(new PayloadSigning.Hashed(hash), verify(request, MADE));
  }

  @ParameterizedTest
  @CsvSource({
    "/?lifecycle, fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543",
    "/?max-keys=2&prefix=J, 34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7",
    "/?prefix=J&max-keys=2, 34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7",
  })
  void bucketExamples(String target, String signature) {
    var request =
        Requests.of(
            "GET",
            target,
            HOST,
            "x-amz-date: 20130524T000000Z",
            "x-amz-content-sha256: " + EMPTY,
            authorization("host;x-amz-content-sha256;x-amz-date", signature));
    assertEquals(new PayloadSigning.Hashed(EMPTY), verify(request, MADE));
  }

  @Test
  void chunkedUploadExample() {
    var request =
        Requests.of(
            "PUT",
            "/examplebucket/chunkObject.txt",
            "Host: s3.amazonaws.com",
            "x-amz-date: 20130524T000000Z",
            "x-amz-storage-class: REDUCED_REDUNDANCY",
            "x-amz-content-sha256: STREAMING-AWS4-HMAC-SHA256-PAYLOAD",
            "Content-Encoding: aws-chunked",
            "x-amz-decoded-content-length: 66560",
            "Content-Length: 66824",
            authorization(
                "content-encoding;content-length;host;x-amz-content-sha256;x-amz-date;"
                    + "x-amz-decoded-content-length;x-amz-storage-class",
                "4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9"));
    var signing = assertInstanceOf(PayloadSigning.SignedChunks.class, verify(request, MADE));
    var chunks = new ChunkSignatures(signing);
    var bytes = new byte[66_560];
    java.util.Arrays.fill(bytes, (byte) 'a');
    chunks.update(bytes, 0, 65_536);
    chunks.verifyChunk("ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648");
    chunks.update(bytes, 0, 1_024);
    chunks.verifyChunk("0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497");
    chunks.verifyChunk("b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9");
    assertThrows(
        S3Exception.class,
        () ->
            chunks.verifyChunk("b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9"));
  }

  @Test
  void mismatchNamesTheTextsToSign() {
    var details = mismatch("x-amz-meta-a: b").details();
    var canonical = details.getOrDefault("CanonicalRequest", "");
    assertTrue(canonical.startsWith("GET\n/test.txt\n\nhost:"), canonical);
    var toSign = details.getOrDefault("StringToSign", "");
    assertTrue(toSign.endsWith(Crypto.sha256Hex(canonical)), toSign);
    assertEquals("00", details.get("SignatureProvided"));
  }

  @Test
  void mismatchRepeatsNoSecrets() {
    for (var name : List.of("x-amz-server-side-encryption-customer-key", "x-amz-security-token")) {
      var details = mismatch(name + ": s3cr3t").details();
      assertTrue(details.values().stream().noneMatch(text -> text.contains("s3cr3t")), name);
    }
  }

  private static S3Exception mismatch(String header) {
    var name = header.substring(0, header.indexOf(':'));
    var request =
        Requests.of(
            "GET",
            "/test.txt",
            HOST,
            "x-amz-date: 20130524T000000Z",
            "x-amz-content-sha256: " + EMPTY,
            header,
            authorization("host;x-amz-content-sha256;x-amz-date;" + name, "00"));
    return assertThrows(S3Exception.class, () -> verify(request, MADE));
  }

  @Test
  void presignedExample() {
    var request = Requests.of("GET", PRESIGNED, HOST);
    assertEquals(new PayloadSigning.Unsigned(), verify(request, MADE));
    assertEquals(new PayloadSigning.Unsigned(), verify(request, MADE.plusSeconds(86_399)));
    assertRefused(S3Error.AccessDenied, request, MADE.plusSeconds(86_400));
    assertEquals(
        new PayloadSigning.Unsigned(), verify(request, MADE.minus(Duration.ofMinutes(15))));
    assertRefused(S3Error.AccessDenied, request, MADE.minus(Duration.ofMinutes(15)).minusMillis(1));
  }

  @Test
  void modifiedPresignedUrlIsRejected() {
    var at = MADE;
    assertRefused(
        S3Error.AccessDenied,
        Requests.of("GET", PRESIGNED, HOST, "x-amz-copy-source: /other/key"),
        at);
    assertRefused(S3Error.SignatureDoesNotMatch, Requests.of("PUT", PRESIGNED, HOST), at);
    assertRefused(S3Error.SignatureDoesNotMatch, Requests.of("GET", PRESIGNED + "&acl", HOST), at);
    assertRefused(
        S3Error.SignatureDoesNotMatch,
        Requests.of("GET", PRESIGNED.replace("/test.txt", "/test2.txt"), HOST),
        at);
    assertRefused(
        S3Error.SignatureDoesNotMatch,
        Requests.of("GET", PRESIGNED.replace("86400", "86401"), HOST),
        at);
    assertRefused(
        S3Error.InvalidArgument,
        Requests.of("GET", PRESIGNED, HOST, authorization("host", "0".repeat(64))),
        at);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "604801", "x", "", "99999999999999999999", "%2B5", "%D9%A3"})
  void presignedExpiryIsLimited(String expires) {
    assertRefused(
        S3Error.AuthorizationQueryParametersError,
        Requests.of("GET", PRESIGNED.replace("86400", expires), HOST),
        MADE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "X-Amz-Algorithm",
        "X-Amz-Credential",
        "X-Amz-Date",
        "X-Amz-Expires",
        "X-Amz-SignedHeaders",
        "X-Amz-Signature"
      })
  void presignedUrlRequiresAllParameters(String parameter) {
    var without = PRESIGNED.replaceAll("[&]?" + parameter + "=[^&]*", "");
    assertRefused(
        S3Error.AuthorizationQueryParametersError, Requests.of("GET", without, HOST), MADE);
    var twice = PRESIGNED + "&" + parameter + "=x";
    assertRefused(S3Error.AuthorizationQueryParametersError, Requests.of("GET", twice, HOST), MADE);
  }

  @Test
  void clockSkewIsLimited() {
    var request = getObject(EMPTY);
    var edge = Duration.ofMinutes(15);
    assertEquals(new PayloadSigning.Hashed(EMPTY), verify(request, MADE.plus(edge)));
    assertRefused(S3Error.RequestTimeTooSkewed, request, MADE.plus(edge).plusMillis(1));
    assertRefused(S3Error.RequestTimeTooSkewed, request, MADE.minus(edge).minusMillis(1));
  }

  /** The examples sign the host in lower case and without a port. */
  @ParameterizedTest
  @CsvSource({
    "examplebucket.s3.amazonaws.com:443, true",
    "examplebucket.s3.amazonaws.com:80, true",
    "ExampleBucket.S3.AmazonAWS.com, true",
    "EXAMPLEBUCKET.S3.AMAZONAWS.COM:443, true",
    "examplebucket.s3.amazonaws.com:8080, false",
    "examplebucket.s3.amazonaws.org, false",
  })
  void hostMatchesDespiteCapitalsAndDefaultPort(String host, boolean same) {
    var request = Requests.of("GET", PRESIGNED, "Host: " + host);
    if (same) {
      assertEquals(new PayloadSigning.Unsigned(), verify(request, MADE));
    } else {
      assertRefused(S3Error.SignatureDoesNotMatch, request, MADE);
    }
  }

  /** Signed with {@code Date} among the headers, and without {@code x-amz-date}. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Fri, 24 May 2013 00:00:00"
            + " GMT|99efce913609a4f5fee293a38d757f1a2d33b91b5d11b08ff42731f9ac250c77",
        "Thu, 24 May 2013 00:00:00"
            + " GMT|18fa0a16507425eca5cc971bc86ce07b021f4ed23814d47614f675f9a60c17fb",
        "20130524T000000Z|f9d44244b46fc3807ba0a8ea108fa5be7c43c257c6128eef2cebbd61ba6de78f",
      })
  void dateHeaderIsAccepted(String date, String signature) {
    assertEquals(new PayloadSigning.Hashed(EMPTY), verify(dated(signature, "Date: " + date), MADE));
    assertRefused(
        S3Error.RequestTimeTooSkewed, dated(signature, "Date: " + date), MADE.plusSeconds(901));
  }

  @Test
  void requiresExactlyOneDate() {
    assertRefused(S3Error.AccessDenied, dated("0".repeat(64)), MADE);
    assertRefused(S3Error.AccessDenied, dated("0".repeat(64), "Date: yesterday"), MADE);
    assertRefused(
        S3Error.AccessDenied,
        dated("0".repeat(64), "Date: 20130524T000000Z", "Date: 20130524T000001Z"),
        MADE);
    assertRefused(
        S3Error.AccessDenied,
        dated("0".repeat(64), "Date: 20130524T000000Z", "x-amz-date: yesterday"),
        MADE);
  }

  private static S3Request dated(String signature, String... dates) {
    var headers = new ArrayList<>(List.of(dates));
    headers.add("Host: s3.test");
    headers.add("x-amz-content-sha256: " + EMPTY);
    headers.add(authorization("date;host;x-amz-content-sha256", signature));
    return Requests.of("GET", "/b/k", headers.toArray(String[]::new));
  }

  /**
   * Kubernetes logs in with such requests. They are valid as long as signed requests, regardless of
   * X-Amz-Expires.
   */
  @Test
  void presignedStsRequestsIgnoreExpires() {
    var target =
        "/?Action=GetCallerIdentity&Version=2011-06-15&X-Amz-Algorithm=AWS4-HMAC-SHA256"
            + "&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1%2Fsts%2Faws4_request"
            + "&X-Amz-Date=20130524T000000Z&X-Amz-SignedHeaders=host%3Bx-k8s-aws-id"
            + "&X-Amz-Signature="
            + "472c414f21bed0525d4b2e31166fc6a8a8c991877f962b3081a17f25c7907b69";
    var request = Requests.of("GET", target, "Host: sts.test", "x-k8s-aws-id: mine");
    var signed = SignedRequest.parse(request).orElseThrow();
    for (long late : new long[] {0, 900, 901}) {
      var clock = Clock.fixed(MADE.plusSeconds(late), ZoneOffset.UTC);
      var verifier = new SigV4Verifier("us-east-1", clock);
      if (late <= 900) {
        assertEquals(
            new PayloadSigning.Hashed(EMPTY),
            verifier.verify(request, signed, SECRET, new byte[0]));
      } else {
        assertThrows(
            S3Exception.class, () -> verifier.verify(request, signed, SECRET, new byte[0]));
      }
    }
  }

  /** SDKs read the correct region from either and retry. */
  @Test
  void wrongRegionErrorContainsRegion() {
    var request = Requests.of("GET", PRESIGNED.replace("us-east-1", "eu-west-1"), HOST);
    var refused = assertThrows(S3Exception.class, () -> verify(request, MADE));
    assertEquals(S3Error.AuthorizationQueryParametersError, refused.error());
    assertEquals(
        Map.of("Region", "us-east-1", "x-amz-bucket-region", "us-east-1"), refused.details());
  }

  @Test
  void modifiedRequestsAreRejected() {
    assertRefused(S3Error.SignatureDoesNotMatch, getObject("a" + EMPTY.substring(1)), MADE);
    assertRefused(S3Error.InvalidArgument, getObject("A" + EMPTY.substring(1)), MADE);
    assertRefused(S3Error.InvalidArgument, getObject("STREAMING-OTHER"), MADE);
    assertRefused(S3Error.AccessDenied, with(getObject(EMPTY), "x-amz-acl: public-read"), MADE);
    assertRefused(
        S3Error.AccessDenied, with(getObject(EMPTY), "x-amz-date: 20130524T000001Z"), MADE);
    assertRefused(
        S3Error.InvalidArgument,
        with(getObject(EMPTY), authorization("host", "0".repeat(64))),
        MADE);
  }

  @ParameterizedTest
  @CsvSource({
    "AWS AKIAIOSFODNN7EXAMPLE:c2ln, InvalidRequest",
    "Basic YTpi, InvalidArgument",
    "AWS4-HMAC-SHA256, AuthorizationHeaderMalformed",
    "AWS4-HMAC-SHA256 Credential=a/b/c, AuthorizationHeaderMalformed",
  })
  void otherAuthenticationSchemesAreRejected(String authorization, S3Error error) {
    assertRefused(
        error,
        Requests.of(
            "GET", "/", HOST, "x-amz-date: 20130524T000000Z", "Authorization: " + authorization),
        MADE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AKIAIOSFODNN7EXAMPLE/20130525/us-east-1/s3/aws4_request",
        "AKIAIOSFODNN7EXAMPLE/20130524/eu-west-1/s3/aws4_request",
        "AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/ec2/aws4_request",
        "AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws5_request",
        "/20130524/us-east-1/s3/aws4_request",
        "AKIAIOSFODNN7EXAMPLE//us-east-1/s3/aws4_request",
      })
  void scopeMustMatchServiceAndRegion(String scope) {
    assertRefused(
        S3Error.AuthorizationHeaderMalformed,
        Requests.of(
            "GET",
            "/",
            HOST,
            "x-amz-date: 20130524T000000Z",
            "x-amz-content-sha256: " + EMPTY,
            authorization("host;x-amz-content-sha256;x-amz-date", "0".repeat(64))
                .replace(SCOPE, scope)),
        MADE);
  }

  @Test
  void headerAuthenticationRequiresPayloadHash() {
    var request =
        Requests.of(
            "GET",
            "/",
            HOST,
            "x-amz-date: 20130524T000000Z",
            authorization("host;x-amz-date", "0".repeat(64)));
    assertRefused(S3Error.InvalidRequest, request, MADE);
  }

  @Test
  void anonymousRequestsAreNotSigned() {
    assertTrue(SignedRequest.parse(Requests.of("GET", "/b/k", HOST)).isEmpty());
  }

  @Test
  void sessionTokenIsReadFromHeaderAndQuery() {
    var inQuery =
        SignedRequest.parse(Requests.of("GET", PRESIGNED + "&X-Amz-S3session-Token=t", HOST));
    assertEquals(Optional.of("t"), inQuery.flatMap(SignedRequest::sessionToken));
    var inHeader = SignedRequest.parse(with(getObject(EMPTY), "x-amz-s3session-token: t"));
    assertEquals(Optional.of("t"), inHeader.flatMap(SignedRequest::sessionToken));
  }

  private static S3Request getObject(String hash) {
    return Requests.of(
        "GET",
        "/test.txt",
        HOST,
        "Range: bytes=0-9",
        "x-amz-date: 20130524T000000Z",
        "x-amz-content-sha256: " + hash,
        authorization(
            "host;range;x-amz-content-sha256;x-amz-date",
            "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"));
  }

  private static String authorization(String signedHeaders, String signature) {
    return "Authorization: AWS4-HMAC-SHA256 Credential="
        + SCOPE
        + ",SignedHeaders="
        + signedHeaders
        + ",Signature="
        + signature;
  }

  private static S3Request with(S3Request request, String header) {
    List<String> headers = new ArrayList<>();
    request
        .headers()
        .values()
        .forEach((name, values) -> values.forEach(value -> headers.add(name + ": " + value)));
    headers.add(header);
    return Requests.of(request.method(), request.rawPath(), headers.toArray(String[]::new));
  }

  private static PayloadSigning verify(S3Request request, Instant now) {
    var signed = SignedRequest.parse(request).orElseThrow();
    return new SigV4Verifier("us-east-1", Clock.fixed(now, ZoneOffset.UTC))
        .verify(request, signed, SECRET);
  }

  private static void assertRefused(S3Error error, S3Request request, Instant now) {
    var refused = assertThrows(S3Exception.class, () -> verify(request, now));
    assertEquals(error, refused.error(), refused.getMessage());
  }
}
