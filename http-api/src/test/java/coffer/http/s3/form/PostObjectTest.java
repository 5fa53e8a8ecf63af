package coffer.http.s3.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.auth.sigv4.SigningKey;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.http.wire.parameter.ParameterTable;
import coffer.kms.mac.HmacSha256;
import coffer.stage.StageFailure;
import coffer.store.identity.ConfiguredIdentities;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The test of the requests that forms become. */
final class PostObjectTest {
  private static final String SECRET = "root-secret";
  private static final String DATE =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'")
          .withZone(ZoneOffset.UTC)
          .format(Samples.NOW);
  private static final String DAY = DATE.substring(0, 8);

  private final List<S3Call> stored = new ArrayList<>();

  private S3Response post(Map<String, String> fields) {
    return post(fields, "/bucket", Map.of("x-amz-acl", "from-the-request"));
  }

  private S3Response post(Map<String, String> fields, String target, Map<String, String> more) {
    var body = new StringBuilder();
    fields.forEach(
        (name, value) ->
            body.append("--b\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n")
                .append(value + "\r\n"));
    body.append("--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\n");
    body.append("hello\r\n--b--\r\n");
    var bytes = body.toString().getBytes(StandardCharsets.UTF_8);
    var headers = new HashMap<>(more);
    headers.put("content-type", "multipart/form-data; boundary=b");
    headers.put("host", "s3.example.org");
    var request =
        new S3Request(
            "POST",
            "/bucket",
            "",
            RawTarget.parse(target).query(),
            Headers.of(headers),
            Optional.of("bucket"),
            Optional.empty(),
            OptionalLong.of(bytes.length),
            new Entity.Whole(ByteString.fromArray(bytes)),
            "127.0.0.1",
            false,
            "ID");
    var clock = Clock.fixed(Samples.NOW, ZoneOffset.UTC);
    var root = new ConfiguredIdentities.Credentials("AKID", SECRET);
    var identities =
        new ConfiguredIdentities(
            List.of(new ConfiguredIdentities.Account(Samples.ACCOUNT, List.of(root), List.of())));
    var verifier = new SigV4Verifier("us-east-1", clock);
    var tickets = new SessionTickets(new byte[32], new SecureRandom(), clock);
    var authentication = new Authentication(identities, tickets, verifier, false);
    var post =
        new PostObject(
            call -> {
              stored.add(call);
              return CompletableFuture.completedFuture(S3Response.empty(200).with("ETag", "\"e\""));
            },
            authentication,
            verifier,
            clock);
    return post.handle(authentication.authenticate(request)).toCompletableFuture().join();
  }

  private static Map<String, String> signed(String conditions, Map<String, String> more) {
    var credential = "AKID/" + DAY + "/us-east-1/s3/aws4_request";
    var json =
        "{\"expiration\": \"2999-01-01T00:00:00Z\", \"conditions\": [{\"bucket\":"
            + " \"bucket\"},[\"starts-with\", \"$key\", \"\"], [\"starts-with\","
            + " \"$x-amz-algorithm\", \"\"],[\"starts-with\", \"$x-amz-credential\", \"\"],"
            + " [\"starts-with\", \"$x-amz-date\", \"\"]"
            + conditions
            + "]}";
    var policy = Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    var key = SigningKey.derive(SECRET, DAY, "us-east-1", "s3");
    var signature = HmacSha256.of(key, policy.getBytes(StandardCharsets.UTF_8));
    var fields = new LinkedHashMap<>(more);
    fields.put("Policy", policy);
    fields.put("X-Amz-Algorithm", "AWS4-HMAC-SHA256");
    fields.put("X-Amz-Credential", credential);
    fields.put("X-Amz-Date", DATE);
    fields.put("X-Amz-Signature", HexFormat.of().formatHex(signature));
    return fields;
  }

  private static Map<String, String> signedWithVersion2(String conditions, Map<String, String> more)
      throws GeneralSecurityException {
    var json =
        "{\"expiration\": \"2999-01-01T00:00:00Z\", \"conditions\": [{\"bucket\": \"bucket\"},"
            + " {\"key\": \"a\"}"
            + conditions
            + "]}";
    var policy = Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    var mac = Mac.getInstance("HmacSHA1");
    mac.init(new SecretKeySpec(SECRET.getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
    var signature =
        Base64.getEncoder().encodeToString(mac.doFinal(policy.getBytes(StandardCharsets.UTF_8)));
    var fields = new LinkedHashMap<>(more);
    fields.putAll(Map.of("AWSAccessKeyId", "AKID", "policy", policy, "signature", signature));
    return fields;
  }

  private String code(Map<String, String> fields) {
    var failure = assertThrows(RuntimeException.class, () -> post(fields));
    return assertInstanceOf(S3Exception.class, StageFailure.cause(failure)).error().code();
  }

  @Test
  void fieldsBecomeHeadersOfPutObject() {
    var response =
        post(
            signed(
                ", {\"acl\": \"private\"}, {\"x-amz-meta-a\": \"é\"}, {\"x-amz-copy-source\":"
                    + " \"/b/k\"}",
                Map.of(
                    "key",
                    "a/${filename}",
                    "acl",
                    "private",
                    "x-amz-meta-a",
                    "é",
                    "x-amz-copy-source",
                    "/b/k")));
    assertEquals(204, response.status());
    assertEquals("http://s3.example.org/bucket/a/f", response.headers().get("Location"));
    var call = stored.getFirst();
    assertEquals(Optional.of("a/f"), call.request().key());
    assertEquals(OptionalLong.of(5), call.request().contentLength());
    assertEquals(new Entity.Whole(ByteString.fromString("hello")), call.request().entity());
    assertEquals(Optional.of("private"), call.request().headers().first("x-amz-acl"));
    assertEquals(Optional.of("é"), call.request().headers().first("x-amz-meta-a"));
    assertFalse(call.request().headers().has("x-amz-copy-source"));
    assertEquals("AKID", call.caller().accessKeyId());
    assertEquals(new PayloadSigning.SignedPolicy(Optional.of(DATE)), call.payload());
  }

  @Test
  void formsWithoutAPolicyAreAnonymous() {
    post(Map.of("key", "a"));
    assertEquals(new Caller.Anonymous(), stored.getFirst().caller());
    assertEquals("InvalidArgument", code(Map.of("key", "a", "policy", "e30=")));
    assertEquals("InvalidArgument", code(Map.of("key", "a", "x-amz-signature", "e30=")));
    assertEquals("InvalidArgument", code(Map.of("key", "a", "AWSAccessKeyId", "AKID")));
  }

  /** The fields of boto3's generate_presigned_post. */
  @Test
  void acceptsFormsSignedWithVersion2() throws GeneralSecurityException {
    var fields = signedWithVersion2("", Map.of("key", "a"));
    var signature = fields.get("signature");
    assertEquals(204, post(fields).status());
    assertEquals("AKID", stored.getFirst().caller().accessKeyId());
    assertEquals(new PayloadSigning.SignedPolicy(Optional.empty()), stored.getFirst().payload());
    fields.put("signature", signature.toLowerCase(Locale.ROOT));
    assertEquals("SignatureDoesNotMatch", code(fields));
    fields.put("AWSAccessKeyId", "OTHER");
    assertEquals("InvalidAccessKeyId", code(fields));
    fields.put("x-amz-signature", "0");
    assertEquals("InvalidArgument", code(fields));
    fields.remove("x-amz-signature");
    fields.remove("policy");
    assertEquals("InvalidArgument", code(fields));
  }

  static Stream<String> parametersOfPutObject() {
    return ParameterTable.read("s3").get("PutObject").stream()
        .map(name -> name.replace("!", "").replaceFirst("-$", "-a"))
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("parametersOfPutObject")
  void changeAfterSigningIsRefusedOrHasNoEffect(String name) throws GeneralSecurityException {
    var without = Map.of("key", "a");
    for (var form : List.of(signed("", without), signedWithVersion2("", without))) {
      post(form, "/bucket?" + name + "=2", Map.of(name, "2"));
      assertEquals(List.of(), stored.getLast().request().headers().all(name));
      assertEquals(List.of(), stored.getLast().request().query().parameters());
      form.put(name, "2");
      assertEquals("AccessDenied", code(form));
    }
    var with = Map.of("key", "a", name, "2");
    var condition = ", {\"" + name + "\": \"2\"}";
    for (var form : List.of(signed(condition, with), signedWithVersion2(condition, with))) {
      assertEquals(204, post(form).status());
      form.put(name, "3");
      assertEquals("AccessDenied", code(form));
      form.remove(name);
      assertEquals("AccessDenied", code(form));
    }
  }

  @Test
  void changedPoliciesAreRefused() {
    var fields = signed("", Map.of("key", "a"));
    fields.put("Policy", signed(", {\"acl\": \"private\"}", Map.of()).get("Policy"));
    assertEquals("SignatureDoesNotMatch", code(fields));
    assertEquals("AccessDenied", code(signed("", Map.of("key", "a", "acl", "private"))));
    assertEquals(
        "EntityTooLarge", code(signed(", [\"content-length-range\", 0, 4]", Map.of("key", "a"))));
    assertEquals(List.of(), stored);
  }

  @Test
  void fieldsCannotInjectHeaders() {
    assertEquals("InvalidArgument", code(Map.of("key", "a", "x-amz-meta-a", "1\r\nSet-Cookie: a")));
    assertEquals("InvalidArgument", code(Map.of("key", "a", "x-amz-meta-a: b", "1")));
    var page = "http://example.org/\r\nSet-Cookie: a";
    assertEquals("InvalidArgument", code(Map.of("key", "a", "success_action_redirect", page)));
  }

  @Test
  void formsChooseTheResponse() {
    var page = "https://example.org/done?a=1#end";
    var redirect = post(Map.of("key", "a b", "success_action_redirect", page));
    assertEquals(303, redirect.status());
    assertEquals(
        "https://example.org/done?a=1&bucket=bucket&key=a%20b&etag=%22e%22#end",
        redirect.headers().get("Location"));
    assertEquals(201, post(Map.of("key", "a", "success_action_status", "201")).status());
    assertEquals(204, post(Map.of("key", "a", "success_action_status", "404")).status());
    assertEquals(204, post(Map.of("key", "a", "redirect", "javascript:alert(1)")).status());
  }

  @Test
  void policyAndHeadersSeeTheNameOfTheFile() {
    var fields = Map.of("key", "a", "x-amz-meta-name", "was ${filename}", "acl", "");

    post(signed(", {\"x-amz-meta-name\": \"was f\"}, {\"acl\": \"\"}", fields));

    var headers = stored.getFirst().request().headers();
    assertEquals(Optional.of("was f"), headers.first("x-amz-meta-name"));
    assertFalse(headers.has("x-amz-acl"));
    assertEquals(
        "AccessDenied",
        code(signed(", {\"x-amz-meta-name\": \"was ${filename}\"}, {\"acl\": \"\"}", fields)));
  }

  @Test
  void nameOfTheFileIsExpandedOnceAndWithinALimit() {
    var fields = Map.of("key", "${filename}", "redirect", "https://example.org/${filename}");
    var form = new Form(fields, "a ${filename}");

    assertEquals("a ${filename}", form.key());
    assertEquals(
        Optional.of("https://example.org/a%20%24%7Bfilename%7D"), UploadAnswer.of(form).redirect());
    assertThrows(
        S3Exception.class,
        () -> new Form(Map.of("a", "${filename}".repeat(100)), "f".repeat(1000)));
  }

  @Test
  void wrongCredentialIsAnInvalidArgument() {
    var fields = signed("", Map.of("key", "a"));
    for (var credential : List.of("AKID/" + DAY + "/eu-west-1/s3/aws4_request", "AKID")) {
      fields.put("X-Amz-Credential", credential);
      assertEquals("InvalidArgument", code(fields));
    }
  }
}
