package coffer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.fakes.Signer;
import coffer.http.s3.configuration.RuleParsing;
import coffer.http.s3.operation.object.FakeObjects;
import coffer.http.s3.operation.object.FakeUploads;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Response;
import coffer.kms.key.KmsException;
import coffer.metrics.Metrics;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import coffer.store.bucket.RegionAliases;
import coffer.store.event.EventDocuments;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of requests for objects with each kind of signature, through the complete gateway. */
final class GatewayObjectsTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("gateway-objects-test");
  private static final Signer ROOT = new Signer("AKIDROOT", "root-secret", "s3");
  private static final String SSE = "x-amz-server-side-encryption";
  private static final String HASH = "x-amz-content-sha256";
  private static final String DECODED = "x-amz-decoded-content-length";
  private static final String CHUNKS = "5\r\nhello\r\n0\r\n\r\n";
  private static final String PARTS =
      "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>e</ETag></Part></CompleteMultipartUpload>";
  private static final String POLICY = "Content-Security-Policy";
  private static final Map<String, String> NONE = Map.of();

  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final FakeKeys keys = new FakeKeys();
  private final GatewayParts parts =
      new GatewayParts(
          List.of(),
          buckets,
          new FakeObjects(Materializer.matFromSystem(SYSTEM)),
          new FakeUploads(Materializer.matFromSystem(SYSTEM)),
          keys,
          event -> {},
          new Metrics());
  private Gateway gateway = gateway(true);

  @BeforeEach
  void createBuckets() {
    buckets.put(Samples.bucket(Samples.DIRECTORY));
    assertEquals("200", code(version4("PUT", "/open", NONE, "")));
    var policy =
        """
        {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Principal": "*",
         "Action": ["s3:GetObject", "s3:PutObject"], "Resource": "arn:aws:s3:::open/*"}}\
        """;
    assertEquals("204", code(version4("PUT", "/open?policy", NONE, policy)));
  }

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @Test
  void anonymousBodyIsComparedWithItsHash() {
    assertEquals(
        "XAmzContentSHA256Mismatch",
        code(send("PUT", "/open/a", Map.of(HASH, "0".repeat(64)), "hello")));
    assertEquals("NoSuchKey", code(version4("GET", "/open/a", NONE, "")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "text/html | sandbox",
        "image/svg+xml | sandbox",
        "application/xml | sandbox",
        "unknown/unknown | sandbox",
        "video/a+xml | sandbox",
        "application/pdf;a=b, text/html | sandbox",
        "video/mp4;a=\"b\", text/html | sandbox",
        "video/mp4;a=\"b=\",text/html;c=\" | sandbox",
        "application/pdf |",
        "application/ogg |",
        "Audio/WAV |",
        "audio/webm;codecs=opus |",
        "video/webm; codecs=\"vp8, opus\" |",
        "video/mp4 |"
      })
  void objectsAtTheHostOfTheConsoleAreSandboxed(String type, @Nullable String policy) {
    version4("PUT", "/open/page", Map.of("content-type", type), "<script></script>");
    for (var headers : List.of(NONE, Map.of("range", "bytes=0-8"))) {
      assertEquals(policy, send("GET", "/open/page", headers, "").headers().get(POLICY));
    }
    var overridden = version4("GET", "/open/page?response-content-type=html", NONE, "");
    assertEquals("sandbox", overridden.headers().get(POLICY));
  }

  @Test
  void pagesRunOnlyAtHostsWithoutTheConsole() {
    version4("PUT", "/open/page", Map.of("content-type", "text/html"), "<script></script>");
    var virtual = send("GET", "/open/page", Map.of("host", "open.example.org"), "");
    assertEquals(200, virtual.status());
    assertFalse(virtual.headers().containsKey(POLICY));

    var host = Map.of("host", "www.example.com");
    version4("PUT", "/www.example.com", NONE, "");
    assertEquals(200, send("GET", "/-/console/", host, "").status());
    var website =
        "<WebsiteConfiguration><IndexDocument><Suffix>a</Suffix></IndexDocument></WebsiteConfiguration>";
    assertEquals("200", code(version4("PUT", "/www.example.com?website", NONE, website)));
    assertEquals(404, send("GET", "/-/console/", host, "").status());
    assertEquals(404, send("GET", "/-/console/index.html", host, "").status());
  }

  @Test
  void anonymousChunksAreDecoded() {
    var headers =
        Map.of(
            HASH,
            "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
            DECODED,
            "5",
            "x-amz-trailer",
            "x-amz-checksum-crc32");

    assertEquals(
        "200",
        code(
            send(
                "PUT",
                "/open/a",
                headers,
                "5\r\nhello\r\n0\r\nx-amz-checksum-crc32:NhCmhg==\r\n\r\n")));
    assertEquals("hello", text(send("GET", "/open/a", NONE, "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"STREAMING-AWS4-HMAC-SHA256-PAYLOAD", "UNSIGNED-PAYLOAD"})
  void framingIsNeverContent(String hash) {
    assertEquals(
        "InvalidRequest", code(send("PUT", "/open/a", Map.of(HASH, hash, DECODED, "5"), CHUNKS)));
    assertEquals("InvalidRequest", code(send("PUT", "/open/a", Map.of(DECODED, "5"), CHUNKS)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws:kms", "aws:kms:dsse"})
  void objectsUnderKmsKeysNeedVersion4(String algorithm) throws GeneralSecurityException {
    var kms = Map.of(SSE, algorithm);
    version4("PUT", "/open/kms", kms, "x");
    var upload = "uploadId=" + uploadId(kms);
    var part = "/open/k?partNumber=1&" + upload;

    assertEquals("200", code(version2("PUT", "/open/plain", NONE, "x")));
    assertEquals("204", code(form("AES256")));
    for (var refused :
        List.of(
            version2("GET", "/open/kms", NONE, ""),
            version2("PUT", "/open/b", kms, "x"),
            version2("PUT", "/open/b", Map.of("x-amz-copy-source", "open/kms"), ""),
            version2(
                "PUT", "/open/b", Map.of("x-amz-copy-source", "open/plain", SSE, algorithm), ""),
            version2("POST", "/open/b?uploads", kms, ""),
            version2("PUT", part, NONE, "x"),
            version2("PUT", part, Map.of("x-amz-copy-source", "open/plain"), ""),
            version2("POST", "/open/k?" + upload, NONE, PARTS),
            presigned("/open/kms"),
            form(algorithm))) {
      assertEquals("InvalidArgument", code(refused));
      assertTrue(text(refused).contains("require AWS Signature Version 4"), text(refused));
    }
    assertEquals(400, version2("HEAD", "/open/kms", NONE, "").status());
    assertEquals("AccessDenied", code(send("GET", "/open/kms", NONE, "")));
    assertEquals("x", text(version4("GET", "/open/kms", NONE, "")));

    gateway = gateway(false);
    assertEquals("x", text(presigned("/open/kms")));
    assertEquals("200", code(version2("PUT", "/open/b", kms, "x")));
    assertEquals("204", code(form(algorithm)));
  }

  @Test
  void defaultEncryptionUnderAKmsKeyNeedsVersion4() throws GeneralSecurityException {
    buckets.put(Samples.bucket("locked", Samples.kms()));

    assertEquals("InvalidArgument", code(version2("PUT", "/locked/a", NONE, "x")));
  }

  @Test
  void emptyCannedAclIsNone() {
    assertEquals("200", code(version4("PUT", "/open/a", Map.of("x-amz-acl", ""), "x")));
    assertEquals("200", code(version4("PUT", "/other", Map.of("x-amz-acl", ""), "")));
    assertEquals(
        "InvalidArgument", code(version4("PUT", "/open/a", Map.of("x-amz-acl", "?"), "x")));
  }

  @Test
  void newerChecksumMustHaveBeenAnnounced() {
    var md5 = Map.of("x-amz-checksum-md5", "A".repeat(22) + "==");

    assertEquals(
        "InvalidRequest", code(version4("POST", "/open/k?uploadId=" + uploadId(NONE), md5, PARTS)));
  }

  @Test
  void renameSourceMayNameTheBucketUnlessAKeyDoes() {
    var bucket = "/" + Samples.DIRECTORY;
    var source = Map.of("x-amz-rename-source", Samples.DIRECTORY + "/old");
    version4("PUT", bucket + "/old", NONE, "short");
    version4("PUT", bucket + bucket + "/old", NONE, "long");

    for (var expected : List.of("long", "short")) {
      assertEquals("200", code(version4("PUT", bucket + "/new?renameObject", source, "")));
      assertEquals(expected, text(version4("GET", bucket + "/new", NONE, "")));
    }
    assertEquals("NoSuchKey", code(version4("PUT", bucket + "/new?renameObject", source, "")));
  }

  @Test
  void longMetadataNamesCanBeSigned() {
    var name = "x-amz-meta-" + "n".repeat(2000);

    assertEquals("200", code(version4("PUT", "/open/a", Map.of(name, "v"), "x")));
    assertEquals("v", version4("HEAD", "/open/a", NONE, "").headers().get(name));
    assertEquals(
        "MetadataTooLarge",
        code(version4("PUT", "/open/a", Map.of(name + "n".repeat(100), "v"), "x")));
  }

  @Test
  void olderStoresDoNotAskForTheRightToDecryptParts() {
    var part = "/open/k?partNumber=1&uploadId=" + uploadId(Map.of(SSE, "aws:kms"));
    keys.refuse(new KmsException(KmsException.Code.AccessDeniedException, "no"));

    assertEquals("AccessDenied", code(version4("PUT", part, NONE, "x")));
    gateway = gateway(false);
    assertEquals("200", code(version4("PUT", part, NONE, "x")));
  }

  @Test
  void requestsThatNeedLongDocumentsAreRefusedWithoutRoomBeforeTheyWrite()
      throws GeneralSecurityException {
    version4("PUT", "/open/a", NONE, "x");
    var upload = "/open/k?uploadId=" + uploadId(NONE);
    var blanks = Optional.of("<a/>" + " ".repeat(40_000));
    var open = buckets.find("open").toCompletableFuture().join().orElseThrow();
    var crowded = open.withLifecycle(blanks).withCors(blanks);
    for (var name : List.of("website", "inventory", EventDocuments.REPLICATION)) {
      crowded = crowded.withDocument(name, blanks);
    }
    buckets.put(crowded);

    var release = new CompletableFuture<String>();
    var backlog =
        RuleParsing.OF_NODE.of(
            new BucketDocument<>(Bucket::cors, _ -> release.join()), fillingTheRoom(open));
    try {
      for (var request :
          List.of(
              "GET /open/a",
              "HEAD /open/a",
              "PUT /open/f",
              "POST /open/f?uploads",
              "GET " + upload,
              "POST " + upload,
              "GET /open?inventory",
              "GET /open?id=a&inventory",
              "DELETE /open?id=a&inventory")) {
        var words = request.split(" ", 2);
        assertEquals(503, version4(words[0], words[1], NONE, "").status(), request);
      }
      assertEquals(
          "SlowDown", code(version4("PUT", "/open/f", Map.of("x-amz-copy-source", "open/a"), "")));
      assertEquals("SlowDown", code(form("AES256")));
      assertEquals("SlowDown", code(send("OPTIONS", "/open/a", Map.of("origin", "http://a"), "")));
      assertEquals(
          503,
          send("GET", "/a", Map.of("host", "open.s3-website.us-east-1.example.org"), "").status());

      buckets.put(open);
      assertEquals("NoSuchKey", code(version4("GET", "/open/f", NONE, "")));
      assertEquals("200", code(version4("GET", upload, NONE, "")));
    } finally {
      release.complete("");
      backlog.toCompletableFuture().join();
    }
  }

  /** Its rules take the whole share of its owner. */
  private static Bucket fillingTheRoom(Bucket bucket) {
    int length = Math.toIntExact(Runtime.getRuntime().maxMemory() / 16 / 4);
    return bucket.withCors(Optional.of(" ".repeat(length)));
  }

  private Gateway gateway(boolean asOnAws) {
    return parts.gateway(
        new Gateway.Settings(
            Set::of,
            false,
            true,
            ObjectOwnership.BUCKET_OWNER_ENFORCED,
            List.of("example.org"),
            asOnAws,
            asOnAws,
            RegionAliases.NONE));
  }

  private String uploadId(Map<String, String> headers) {
    var result =
        text(version4("POST", "/open/k?uploads", headers, "")).getBytes(StandardCharsets.UTF_8);
    return XmlElement.parse(result, "InitiateMultipartUploadResult")
        .childText("UploadId")
        .orElseThrow();
  }

  private S3Response version4(
      String method, String target, Map<String, String> headers, String body) {
    return send(
        method,
        target,
        ROOT.sign(method, target, headers, body.getBytes(StandardCharsets.UTF_8)),
        body);
  }

  private S3Response version2(
      String method, String target, Map<String, String> headers, String body)
      throws GeneralSecurityException {
    var all = new TreeMap<>(headers);
    all.put("x-amz-date", "Thu, 01 Jan 2026 00:00:00 GMT");
    var text = new StringBuilder(method + "\n\n\n\n");
    all.forEach((name, value) -> text.append(name + ":" + value + "\n"));
    all.put("authorization", "AWS AKIDROOT:" + hmac(text + target));
    return send(method, target, all, body);
  }

  private S3Response presigned(String path) throws GeneralSecurityException {
    long expires = Samples.NOW.getEpochSecond() + 60;
    var signature = hmac("GET\n\n\n" + expires + "\n" + path);
    return send(
        "GET",
        path + "?AWSAccessKeyId=AKIDROOT&Expires=" + expires + "&Signature=" + signature,
        NONE,
        "");
  }

  /** Posts a form that is signed with version 2. */
  private S3Response form(String algorithm) throws GeneralSecurityException {
    var json =
        """
        {"expiration": "2999-01-01T00:00:00Z",
         "conditions": [{"bucket": "open"}, {"key": "f"}, {"%s": "%s"}]}\
        """
            .formatted(SSE, algorithm);
    var policy = Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    var field = "--b\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n";
    var body = new StringBuilder();
    Map.of(
            "key",
            "f",
            SSE,
            algorithm,
            "AWSAccessKeyId",
            "AKIDROOT",
            "policy",
            policy,
            "signature",
            hmac(policy))
        .forEach((name, value) -> body.append(field.formatted(name, value)));
    body.append(field.formatted("file", "x")).append("--b--\r\n");
    return send(
        "POST",
        "/open",
        Map.of("content-type", "multipart/form-data; boundary=b"),
        body.toString());
  }

  private static String hmac(String text) throws GeneralSecurityException {
    var mac = Mac.getInstance("HmacSHA1");
    mac.init(new SecretKeySpec(ROOT.secret().getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
    return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
  }

  private S3Response send(String method, String target, Map<String, String> headers, String body) {
    var all = new HashMap<>(headers);
    all.putIfAbsent("host", "127.0.0.1");
    var content = ByteString.fromString(body);
    var request =
        Samples.request(method, target, all)
            .with(OptionalLong.of(content.size()), new Entity.Whole(content));
    return gateway.handle(request).toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
  }

  private static String text(S3Response response) {
    return response.content() instanceof S3Response.Whole(var bytes)
        ? new String(bytes, StandardCharsets.UTF_8)
        : "";
  }

  /** The code of the error, or the status of a success. */
  private static String code(S3Response response) {
    return response.status() < 300
        ? Integer.toString(response.status())
        : XmlElement.parse(text(response).getBytes(StandardCharsets.UTF_8), "Error")
            .childText("Code")
            .orElseThrow();
  }
}
