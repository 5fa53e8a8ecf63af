package coffer.http.s3.website;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.stage.StageFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The test of the pages of websites, whose objects are in a map. */
final class WebsitesTest {
  private static final String SITE = "www.site.test";
  private static final S3Response API = S3Response.empty(299);
  private static final String CONFIGURATION =
      "<WebsiteConfiguration><IndexDocument><Suffix>index.html</Suffix></IndexDocument>"
          + "<ErrorDocument><Key>error.html</Key></ErrorDocument><RoutingRules><RoutingRule>"
          + "<Condition><KeyPrefixEquals>old/</KeyPrefixEquals></Condition><Redirect>"
          + "<ReplaceKeyPrefixWith>new/</ReplaceKeyPrefixWith></Redirect></RoutingRule>"
          + "</RoutingRules></WebsiteConfiguration>";

  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final Map<String, S3Response> objects = new HashMap<>();
  private final List<String> reads = new ArrayList<>();
  private final Websites websites;

  WebsitesTest() {
    var domains = List.of("s3.example.org");
    websites = new Websites(buckets, domains, "us-east-1", this::read);
    put("index.html", "home");
    put("docs/index.html", "docs");
    put("error.html", "sorry");
    var site = Samples.bucket(SITE);
    buckets.put(site.withDocument("website", Optional.of(CONFIGURATION)));
    buckets.put(Samples.bucket("plain.site.test"));
  }

  private void put(String key, String text) {
    var content = new S3Response.Whole(text.getBytes(StandardCharsets.UTF_8));
    objects.put(key, new S3Response(200, Map.of(), content));
  }

  private CompletionStage<S3Response> read(S3Call call) {
    assertInstanceOf(Caller.Anonymous.class, call.caller());
    assertFalse(call.request().headers().has("cookie"));
    var found = objects.get(call.request().key().orElseThrow());
    reads.add(call.request().method());
    return found == null
        ? CompletableFuture.failedFuture(new S3Exception(S3Error.AccessDenied))
        : CompletableFuture.completedFuture(found);
  }

  private S3Response send(String method, String host, String target, String... header) {
    var headers = new HashMap<>(Map.of("host", host, "cookie", "a"));
    if (header.length > 0) {
      headers.put(header[0], header[1]);
    }
    var parsed = RawTarget.parse(target);
    var request =
        new S3Request(
            method,
            parsed.rawPath(),
            parsed.rawQuery(),
            parsed.query(),
            Headers.of(headers),
            Optional.empty(),
            Optional.empty(),
            OptionalLong.of(0),
            Entity.Whole.EMPTY,
            "127.0.0.1",
            false,
            "ID");
    return websites
        .answer(
            request,
            (site, page) ->
                CompletableFuture.completedStage(page)
                    .thenCompose(WebsitePage::open)
                    .exceptionally(
                        failure -> ErrorPage.of((S3Exception) StageFailure.cause(failure), site)),
            api -> CompletableFuture.completedFuture(API))
        .toCompletableFuture()
        .join();
  }

  private static String text(S3Response response) {
    return new String(
        assertInstanceOf(S3Response.Whole.class, response.content()).bytes(),
        StandardCharsets.UTF_8);
  }

  @Test
  void hostNamesLeadToWebsites() {
    for (var host :
        List.of(
            SITE,
            "WWW.site.test:9000",
            SITE + ".s3-website-us-east-1.s3.example.org:9000",
            SITE + ".s3-website.us-east-1.s3.example.org")) {
      assertEquals("home", text(send("GET", host, "/?a=b")), host);
    }
    for (var host :
        List.of(
            "s3.example.org",
            SITE + ".s3.example.org",
            "plain.site.test",
            "127.0.0.1:1",
            "[::1]:9000",
            "localhost",
            "unknown.test")) {
      assertEquals(API, send("GET", host, "/"), host);
    }
    assertEquals(API, send("PUT", SITE, "/a"));
    assertEquals(API, send("GET", SITE, "/a", "authorization", "AWS4-HMAC-SHA256 x"));
    assertEquals(API, send("GET", SITE, "/a?X-Amz-Signature=a"));
  }

  @Test
  void pagesAreReadOnce() {
    assertEquals("home", text(send("GET", SITE, "/")));
    assertEquals(List.of("GET"), reads);
  }

  @Test
  void foldersHaveAnIndexDocument() {
    assertEquals("docs", text(send("GET", SITE, "/docs/")));
    var redirect = send("GET", SITE, "/docs");
    assertEquals(302, redirect.status());
    assertEquals("/docs/", redirect.headers().get("Location"));
    put("/evil.test/index.html", "x");
    assertEquals("/%2Fevil.test/", send("GET", SITE, "//evil.test").headers().get("Location"));
  }

  @Test
  void errorsHaveADocumentOrAPage() {
    var refused = send("GET", SITE, "/missing");
    assertEquals(403, refused.status());
    assertEquals("sorry", text(refused));
    assertEquals("AccessDenied", refused.headers().get("x-amz-error-code"));
    objects.remove("error.html");
    assertTrue(text(send("GET", SITE, "/missing")).contains("<li>Code: AccessDenied</li>"));
    var host = "<script>.s3-website-us-east-1.s3.example.org";
    var unknown = send("GET", host, "/");
    assertEquals(404, unknown.status());
    assertTrue(text(unknown).contains("<li>BucketName: &lt;script&gt;</li>"), text(unknown));
    var change = send("DELETE", SITE + ".s3-website-us-east-1.s3.example.org", "/index.html");
    assertEquals(405, change.status());
  }

  @Test
  void rulesAndObjectsRedirect() {
    var moved = send("GET", SITE, "/old/a");
    assertEquals(301, moved.status());
    assertEquals("http://www.site.test/new/a", moved.headers().get("Location"));
    var to = "https://example.org/\r\nx";
    objects.put("a", S3Response.empty(200).with("x-amz-website-redirect-location", to));
    var redirect = send("GET", SITE, "/a");
    assertEquals(301, redirect.status());
    assertEquals("https://example.org/%0D%0Ax", redirect.headers().get("Location"));
    reads.clear();
    assertEquals(301, send("GET", SITE, "/a", "range", "bytes=0-").status());
    assertEquals(List.of("HEAD"), reads);
  }

  @Test
  void errorDocumentMayRedirect() {
    objects.put(
        "error.html", S3Response.empty(200).with("x-amz-website-redirect-location", "/sorry"));
    var redirect = send("GET", SITE, "/missing");
    assertEquals(301, redirect.status());
    assertEquals("/sorry", redirect.headers().get("Location"));
  }
}
