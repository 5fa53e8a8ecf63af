package coffer.http.auth.sigv2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.error.S3Exception;
import coffer.http.wire.Addressing;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests of signature version 2 with the examples of the AWS page "Signing and authenticating REST
 * requests".
 */
final class SigV2VerifierTest {
  private static final String ACCESS_KEY_ID = "AKIAIOSFODNN7EXAMPLE";
  private static final String SECRET = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY";
  private static final String HOST = "Host: johnsmith.s3.amazonaws.com";

  private static S3Request request(String method, String target, String... headers) {
    var values = new LinkedHashMap<String, List<String>>();
    for (var header : headers) {
      int colon = header.indexOf(':');
      var name = header.substring(0, colon).toLowerCase(Locale.ROOT);
      values
          .computeIfAbsent(name, first -> new ArrayList<>())
          .add(header.substring(colon + 1).strip());
    }
    var all = new Headers(values);
    var parsed = RawTarget.parse(target);
    var address =
        Addressing.resolve(all.first("host"), parsed.rawPath(), List.of("s3.amazonaws.com"));
    return new S3Request(
        method,
        parsed.rawPath(),
        parsed.rawQuery(),
        parsed.query(),
        all,
        address.bucket(),
        address.key(),
        OptionalLong.empty(),
        Entity.Whole.EMPTY,
        "127.0.0.1",
        false,
        "0123456789ABCDEF");
  }

  private static PayloadSigning verify(String now, S3Request request) {
    assertTrue(SigV2Request.isIn(request));
    var clock = Clock.fixed(Instant.parse(now), ZoneOffset.UTC);
    return new SigV2Verifier(clock).verify(SigV2Request.parse(request), SECRET);
  }

  private static String code(String now, S3Request request) {
    return assertThrows(S3Exception.class, () -> verify(now, request)).error().code();
  }

  private static String authorization(String signature) {
    return "Authorization: AWS " + ACCESS_KEY_ID + ":" + signature;
  }

  @Test
  void acceptsExamplesOfAws() {
    var unsigned = new PayloadSigning.Unsigned();
    var get = "Date: Tue, 27 Mar 2007 19:36:42 +0000";
    var signature = authorization("bWq2s1WEIj+Ydj0vQ697zp+IXMU=");
    var now = "2007-03-27T19:36:50Z";
    assertEquals(unsigned, verify(now, request("GET", "/photos/puppy.jpg", HOST, get, signature)));
    assertEquals(
        unsigned, verify(now, request("GET", "/johnsmith/photos/puppy.jpg", get, signature)));
    verify(
        "2007-03-27T19:42:41Z",
        request(
            "GET",
            "/?prefix=photos&max-keys=50&marker=puppy",
            HOST,
            "Date: Tue, 27 Mar 2007 19:42:41 +0000",
            authorization("htDYFYduRNen8P9ZfE/s9SuKy0U=")));
    verify(
        "2007-03-27T19:44:46Z",
        request(
            "GET",
            "/?acl",
            HOST,
            "Date: Tue, 27 Mar 2007 19:44:46 +0000",
            authorization("c2WLPFtWHVgbEmeEG93a4cG37dM=")));
    verify(
        "2007-03-28T01:29:59Z",
        request(
            "GET",
            "/",
            "Host: s3.amazonaws.com",
            "Date: Wed, 28 Mar 2007 01:29:59 +0000",
            authorization("qGdzdERIC03wnaRNKh6OqZehG9s=")));
    verify(
        "2007-03-28T01:49:49Z",
        request(
            "GET",
            "/dictionary/fran%C3%A7ais/pr%c3%a9f%c3%a8re",
            "Host: s3.amazonaws.com",
            "Date: Wed, 28 Mar 2007 01:49:49 +0000",
            authorization("DNEZGsoieTZ92F3bUfSPQcbGmlM=")));
  }

  @Test
  void signsAllHeadersOfAmazon() {
    var headers =
        List.of(
            "Host: static.johnsmith.net.s3.amazonaws.com",
            "Date: Tue, 27 Mar 2007 21:06:08 +0000",
            "x-amz-acl: public-read",
            "content-type: application/x-download",
            "Content-MD5: 4gJE4saaMU4BqNR0kLY+lw==",
            "X-Amz-Meta-ReviewedBy: joe@johnsmith.net",
            "X-Amz-Meta-ReviewedBy: jane@johnsmith.net",
            "X-Amz-Meta-FileChecksum: 0x02661779",
            "X-Amz-Meta-ChecksumAlgorithm: crc32",
            "Content-Encoding: gzip",
            authorization("ilyl83RwaSoYIEdixDQcA4OnAnc="));
    var now = "2007-03-27T21:06:08Z";
    verify(now, request("PUT", "/db-backup.dat.gz", headers.toArray(String[]::new)));
    var more = new ArrayList<>(headers);
    more.add("x-amz-copy-source: /other/secret");
    assertEquals(
        "SignatureDoesNotMatch",
        code(now, request("PUT", "/db-backup.dat.gz", more.toArray(String[]::new))));
  }

  private static String url(String more) {
    return "/photos/puppy.jpg?AWSAccessKeyId=AKIAIOSFODNN7EXAMPLE"
        + "&Signature=NpgCjnDzrM%2BWFzoENXmpNDUsSn8%3D&Expires=1175139620"
        + more;
  }

  @Test
  void presignedUrlsExpireAndCoverTheSubresource() {
    var now = "2007-03-29T03:40:19Z";
    verify(now, request("GET", url(""), HOST));
    verify(now, request("GET", url("").replace("%2B", "+"), HOST));
    verify(now, request("GET", url("&x-id=GetObject&cache=1"), HOST));
    assertEquals("AccessDenied", code("2007-03-29T03:40:20Z", request("GET", url(""), HOST)));
    for (var added :
        List.of("&acl", "&retention", "&attributes", "&versionId=1", "&response-expires=1")) {
      assertEquals("SignatureDoesNotMatch", code(now, request("GET", url(added), HOST)), added);
    }
    assertEquals("SignatureDoesNotMatch", code(now, request("PUT", url(""), HOST)));
    assertEquals(
        "SignatureDoesNotMatch",
        code(now, request("GET", url(""), HOST, "x-amz-checksum-mode: ENABLED")));
    assertEquals(
        "SignatureDoesNotMatch",
        code(now, request("GET", "/johnsmith" + url(""), "Host: johnsmith.s3.amazonaws.com")));
  }

  @Test
  void presignedUrlsHoldHeaders() {
    var text = "PUT\n\ntext/x\n2000000000\nx-amz-meta-a:1\n/johnsmith/k";
    var signature = URLEncoder.encode(SigV2Verifier.sign(SECRET, text), StandardCharsets.UTF_8);
    var target =
        "/k?AWSAccessKeyId=A&content-type=text%2Fx&x-amz-meta-a=1&Expires=2000000000&Signature="
            + signature;
    var now = "2033-05-11T03:33:20Z";
    verify(now, request("PUT", target, HOST));
    assertEquals(
        "AuthorizationQueryParametersError",
        code("2033-05-11T03:00:00Z", request("PUT", target, HOST)));
    verify(now, request("PUT", target, HOST, "content-type: text/x", "x-amz-meta-a: 1"));
    assertEquals(
        Optional.of("1"),
        SigV2Request.parse(request("PUT", target, HOST)).request().headers().first("x-amz-meta-a"));
    assertEquals(
        "SignatureDoesNotMatch", code(now, request("PUT", target, HOST, "x-amz-meta-a: 2")));
  }

  @Test
  void refusesMalformedParts() {
    var now = "2007-03-29T03:40:19Z";
    var date = "Date: Thu, 29 Mar 2007 03:40:19 GMT";
    assertEquals("AccessDenied", code(now, request("GET", "/b/k?AWSAccessKeyId=A&Signature=B")));
    assertEquals("AccessDenied", code(now, request("GET", "/b/k?Signature=B&Expires=1")));
    assertEquals("AccessDenied", code(now, request("GET", url("&Expires=2000000000"), HOST)));
    for (var expires : List.of("-1", "soon", "9999999999999", "1e9")) {
      var target = "/b/k?AWSAccessKeyId=A&Signature=B&Expires=" + expires;
      assertEquals("AccessDenied", code(now, request("GET", target)), expires);
    }
    assertEquals(
        "InvalidArgument", code(now, request("GET", url(""), HOST, date, authorization("x"))));
    assertEquals("InvalidArgument", code(now, request("GET", url("&X-Amz-Signature=a"), HOST)));
    for (var malformed : List.of("AWS HAHAHA", "AWS :a", "AWS a:")) {
      assertEquals(
          "InvalidArgument",
          code(now, request("GET", "/b/k", date, "Authorization: " + malformed)),
          malformed);
    }
    var signed = authorization("bWq2s1WEIj+Ydj0vQ697zp+IXMU=");
    assertEquals("AccessDenied", code(now, request("GET", "/b/k", signed)));
    assertEquals("AccessDenied", code(now, request("GET", "/b/k", signed, "x-amz-date: Bad")));
    assertEquals(
        "AccessDenied",
        code(now, request("GET", "/b/k", signed, "x-amz-date: Tue, 07 Jul 1950 21:53:04 GMT")));
    assertEquals(
        "RequestTimeTooSkewed",
        code(now, request("GET", "/b/k", signed, "x-amz-date: Tue, 07 Jul 9999 21:53:04 GMT")));
  }

  @Test
  void directoryBucketsRequireVersion4() {
    var target = "/demo--zone1-az1--x-s3/k?AWSAccessKeyId=A&Signature=B&Expires=2000000000";
    assertEquals("InvalidRequest", code("2007-03-29T03:40:19Z", request("GET", target)));
    assertFalse(SigV2Request.isIn(request("GET", "/b/k?X-Amz-Signature=a")));
  }
}
