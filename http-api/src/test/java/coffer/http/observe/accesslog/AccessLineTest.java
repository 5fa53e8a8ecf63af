package coffer.http.observe.accesslog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.Samples;
import coffer.http.observe.accesslog.AccessRecord.Answer;
import coffer.http.observe.accesslog.AccessRecord.Client;
import coffer.http.observe.accesslog.AccessRecord.Connection;
import coffer.http.observe.accesslog.AccessRecord.Target;
import coffer.http.server.CompletedExchange;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import coffer.store.object.Expiry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccessLineTest {
  /** A field as the AWS page "Querying access logs for requests by using Athena" matches it. */
  private static final Pattern FIELD = Pattern.compile("\\[[^]]*]|\"[^\"]*\"|[^ ]+");

  private static final Connection PLAIN =
      new Connection(Optional.of("h:9000"), Optional.empty(), Optional.empty());

  private static AccessRecord record(Target target, Client client, Connection connection) {
    return new AccessRecord(
        Instant.parse("2026-02-06T00:00:38.999Z"),
        "3E57427F3E000001",
        "REST.GET.OBJECT",
        target,
        client,
        connection,
        new Answer(
            404,
            Optional.of("NoSuchKey"),
            280,
            OptionalLong.empty(),
            Duration.ofMillis(7),
            Optional.of(Duration.ofMillis(5))));
  }

  private static Target target(String requestLine) {
    return new Target(
        Optional.empty(), Optional.of("b"), Optional.of("k"), Optional.empty(), requestLine);
  }

  private static Client client(String referrer, String agent) {
    return new Client(
        "192.0.2.3", Optional.empty(), Optional.empty(), Optional.of(referrer), Optional.of(agent));
  }

  @Test
  void actionsOfLifecycleRulesHaveNoRequest() {
    var expiry =
        new Expiry(
            Samples.bucket("photos"),
            "old",
            Optional.of("v1"),
            OptionalLong.of(10),
            Expiry.Action.DELETED);
    var line = AccessLine.of(AccessRecord.of(expiry, Instant.EPOCH, "3E57427F3E000001"));
    assertEquals(
        "photos [01/Jan/1970:00:00:00 +0000] - AmazonS3 3E57427F3E000001 S3.EXPIRE.OBJECT old"
            + " \"-\" - - - 10 - - \"-\" \"-\" v1 coffer/3E57427F3E000001 - - - - - - - -",
        line.substring(line.indexOf(' ') + 1));
  }

  @Test
  void fieldsAreInTheOrderOfAws() {
    var target =
        new Target(
            Optional.of("79a59df9"),
            Optional.of("photos"),
            Optional.of("2026/a b.jpg"),
            Optional.of("v1"),
            "GET /photos/2026/a%20b.jpg?versionId=v1 HTTP/1.1");
    var client =
        new Client(
            "192.0.2.3",
            Optional.of("arn:aws:iam::000000000000:user/alice"),
            Optional.of("AuthHeader"),
            Optional.empty(),
            Optional.of("aws-cli/2"));
    var tls =
        new Connection(
            Optional.of("photos.s3.example.org"),
            Optional.of("TLS_AES_128_GCM_SHA256"),
            Optional.of("TLSv1.3"));
    assertEquals(
        "79a59df9 photos [06/Feb/2026:00:00:38 +0000] 192.0.2.3"
            + " arn:aws:iam::000000000000:user/alice 3E57427F3E000001 REST.GET.OBJECT"
            + " 2026/a%2520b.jpg \"GET /photos/2026/a%20b.jpg?versionId=v1 HTTP/1.1\" 404"
            + " NoSuchKey 280 - 7 5 \"-\" \"aws-cli/2\" v1 coffer/3E57427F3E000001 SigV4"
            + " TLS_AES_128_GCM_SHA256 AuthHeader photos.s3.example.org TLSv1.3 - - -",
        AccessLine.of(record(target, client, tls)));
  }

  @Test
  void clientsCannotForgeFieldsAndLines() {
    var forged = "a\" 200 - \"\r\n\u2028\u0085\\é x";
    var target =
        new Target(
            Optional.empty(),
            Optional.of("b"),
            Optional.of(forged),
            Optional.of(forged),
            "GET /" + forged + " HTTP/1.1");
    var connection = new Connection(Optional.of(forged), Optional.empty(), Optional.empty());
    var line = AccessLine.of(record(target, client(forged, forged), connection));
    assertEquals(1, line.lines().count());
    assertEquals(27, FIELD.matcher(line).results().count());
    assertEquals("", line.replaceAll("[ -~]", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "/b/k?X-Amz-Signature=5ec&X-Amz-Date=1, /b/k?X-Amz-Signature=***&X-Amz-Date=1",
    "/b?x-amz-%73ecurity-token=5ec, /b?x-amz-%73ecurity-token=***",
    "/b?X-Amz-S3session-Token=5ec&a, /b?X-Amz-S3session-Token=***&a",
    "/b?%zz=5ec, /b?%zz=***",
    "/b?continuation-token=abc&prefix=token, /b?continuation-token=abc&prefix=token",
    "/b?x-amz-server-side-encryption-customer-key=5ec=, "
        + "/b?x-amz-server-side-encryption-customer-key=***",
    "/?Action=AssumeRoleWithWebIdentity&WebIdentityToken=5ec, "
        + "/?Action=AssumeRoleWithWebIdentity&WebIdentityToken=***",
  })
  void secretsAreMasked(String url, String shown) {
    var line =
        AccessLine.of(
            record(target("GET " + url + " HTTP/1.1"), client("http://h" + url, "a"), PLAIN));
    assertEquals(
        "- b [06/Feb/2026:00:00:38 +0000] 192.0.2.3 - 3E57427F3E000001 REST.GET.OBJECT k \"GET "
            + shown
            + " HTTP/1.1\" 404 NoSuchKey 280 - 7 5 \"http://h"
            + shown
            + "\" \"a\" - coffer/3E57427F3E000001 - - - h:9000 - - - -",
        line);
  }

  @ParameterizedTest
  @CsvSource({
    "/b/k, AWS AKID:c2ln, SigV2 - AuthHeader",
    "/b/k?AWSAccessKeyId=AKID&Signature=c2ln, , SigV2 - QueryString",
    "/b/k, AWS4-HMAC-SHA256 Credential=AKID, SigV4 - AuthHeader",
    "/b/k?X-Amz-Signature=5ec, , SigV4 - QueryString",
  })
  void namesTheVersionOfTheSignature(String target, String authorization, String fields) {
    var headers =
        authorization == null ? Map.<String, String>of() : Map.of("authorization", authorization);
    var exchange =
        new CompletedExchange(
            new RequestScope("1"),
            Samples.request("GET", target, headers),
            "HTTP/1.1",
            Optional.empty(),
            S3Response.empty(200),
            0,
            Instant.EPOCH,
            Duration.ZERO,
            Optional.empty());

    var line = AccessLine.of(AccessRecord.of(exchange));

    assertTrue(line.contains(" " + fields + " "), line);
  }
}
