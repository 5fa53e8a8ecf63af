package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.clients.RawClient.Session;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Listing and ending sessions on a standalone node with two accounts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EndedSessionsIT {
  private static final byte[] NONE = {};
  private static final String IAM = "arn:aws:iam::000000000000:";
  private static final String GUEST_ARN = "arn:aws:iam::111111111111:root";
  private static final Keys ROOT = new Keys(StartedServer.ACCESS_KEY, StartedServer.SECRET, "");
  private static final Keys GUEST = new Keys("AKIDGUEST", StartedServer.SECRET, "");

  private StartedServer server;
  private RawClient raw;
  private volatile Duration ahead = Duration.ZERO;

  /** Credentials; long-term ones have an empty token. */
  private record Keys(String id, String secret, String token) {
    static Keys in(String xml) {
      var keys = Session.of(xml);
      return new Keys(keys.accessKeyId(), keys.secret(), keys.token());
    }
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    var guest =
        "accounts = [{ id = \"111111111111\", keys = [{ access-key-id = "
            + GUEST.id
            + ", secret-access-key = \""
            + GUEST.secret
            + "\" }] }]";
    var settings = Files.writeString(folder.resolve("conf"), guest);
    server = StartedServer.embeddedWith(() -> Instant.now().plus(ahead), "--config=" + settings);
    raw = new RawClient(server.endpoint());
  }

  @AfterAll
  void stop() throws IOException {
    server.close();
  }

  private String bucket(String base) {
    try (var s3 = server.s3()) {
      var bucket = DirectoryBuckets.create(s3, base);
      s3.putObject(put -> put.bucket(bucket).key("k"), RequestBody.fromString("text"));
      return bucket;
    }
  }

  private HttpResponse<String> send(Keys keys, String method, String target) throws Exception {
    Map<String, String> headers =
        keys.token.isEmpty() ? Map.of() : Map.of("x-amz-security-token", keys.token);
    return raw.signed(keys.id, keys.secret, "s3express", method, target, headers, NONE);
  }

  private static String done(HttpResponse<String> answer) {
    assertEquals(2, answer.statusCode() / 100, answer.body());
    return answer.body();
  }

  private static void assertRefused(String code, String words, HttpResponse<String> answer) {
    assertEquals(code, RawClient.element(answer.body(), "Code"), answer.body());
    assertTrue(answer.body().contains(words), answer.body());
  }

  private Session session(Keys keys, String bucket) throws Exception {
    return Session.of(done(send(keys, "GET", "/" + bucket + "?session")));
  }

  private boolean works(Session session, String bucket) throws Exception {
    var answer = raw.inSession(session, "GET", "/" + bucket + "/k", Map.of(), NONE);
    if (answer.statusCode() != 200) {
      assertRefused("AccessDenied", "has been ended", answer);
    }
    return answer.statusCode() == 200;
  }

  private static String target(String bucket, String principal) {
    return "/"
        + bucket
        + "?sessions"
        + (principal.isEmpty() ? "" : "&principal=" + encoded(principal));
  }

  private void end(Keys keys, String bucket, String principal) throws Exception {
    var answer = done(send(keys, "DELETE", target(bucket, principal)));
    assertEquals("true", RawClient.element(answer, "IsConfirmed"));
  }

  private String list(String bucket, String principal) throws Exception {
    return done(send(ROOT, "GET", target(bucket, principal)));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private String call(String service, String parameters) throws Exception {
    return call(ROOT, service, parameters);
  }

  private String call(Keys keys, String service, String parameters) throws Exception {
    var version = service.equals("iam") ? "2010-05-08" : "2011-06-15";
    var form = Map.of("Content-Type", "application/x-www-form-urlencoded");
    var body = ("Version=" + version + "&Action=" + parameters).getBytes(UTF_8);
    return done(raw.signed(keys.id, keys.secret, service, "POST", "/", form, body));
  }

  private static String allowing(String action, String more) {
    return "{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"%s\",%s}}"
        .formatted(action, more);
  }

  private static String sessionPolicy() {
    return "&PolicyName=p&PolicyDocument="
        + encoded(allowing("s3express:CreateSession", "\"Resource\":\"*\""));
  }

  private Keys user(String name) throws Exception {
    call("iam", "CreateUser&UserName=" + name);
    call("iam", "PutUserPolicy&UserName=" + name + sessionPolicy());
    return Keys.in(call("iam", "CreateAccessKey&UserName=" + name));
  }

  private String coffer(String... words) throws Exception {
    return Coffer.launch(PythonScript.clientOf(server.endpoint()), words);
  }

  @Test
  void commandListsAndEndsSessionsAndTheEndOutlastsARestart() throws Exception {
    var bucket = bucket("whole");
    var other = bucket("spared");
    var headers =
        Map.of("x-amz-create-session-mode", "ReadOnly", "x-amz-server-side-encryption", "AES256");
    var session = raw.createSession(bucket, headers);
    var spared = session(ROOT, other);

    var listed = coffer("session", "list");
    var line = session.accessKeyId() + " +ReadOnly +AES256 +20\\S+Z +" + IAM + "root";
    assertTrue(listed.lines().anyMatch(one -> one.matches(line)), listed);
    assertTrue(listed.contains(spared.accessKeyId()), listed);
    assertEquals(listed.contains("there may be more"), listed.endsWith("exit 1"), listed);
    assertFalse(list(bucket, "").contains(session.secret()));

    assertEquals(
        "coffer: every node refuses the sessions that anybody had in " + bucket + "\nexit 0",
        coffer("session", "end", bucket));
    var later = session(ROOT, bucket);
    assertFalse(list(bucket, "").contains(session.accessKeyId()));
    assertTrue(list(bucket, "").contains(later.accessKeyId()));
    for (int start = 0; start < 2; start++) {
      assertFalse(works(session, bucket));
      assertTrue(works(later, bucket) && works(spared, other));
      if (start == 0) {
        server.restart();
      }
    }

    var said = coffer("session", "list", bucket, "--json");
    assertTrue(said.endsWith("more sessions of " + bucket + "\nexit 1"), said);
    var json = new JsonMapper().readTree(said).at("/buckets/0");
    assertFalse(json.get("complete").asBoolean(), said);
    assertTrue(json.at("/gaps/0").asText().contains("started less than 5 minutes ago"), said);
    end(ROOT, bucket, "");
    assertFalse(works(later, bucket), "although no record has it");

    ahead = ahead.plusMinutes(5);
    var listing = list(bucket, "");
    assertEquals("true", RawClient.element(listing, "IsComplete"), listing);
    var whole = Coffer.run("session", "list", bucket, "--data", server.data().toString());
    assertTrue(whole.endsWith("exit 0"), whole);
  }

  @Test
  void userLosesItsSessionsInOneBucketOrAllUnderAnyName() throws Exception {
    var first = bucket("first");
    var second = bucket("second");
    var ann = user("ann");
    var inFirst = session(ann, first);
    var inSecond = session(ann, second);
    var ofRoot = session(ROOT, first);
    assertFalse(list(first, IAM + "user/ann").contains(ofRoot.accessKeyId()));

    end(ROOT, first, IAM + "user/ann");
    assertTrue(works(inSecond, second) && works(ofRoot, first));
    call("iam", "UpdateUser&UserName=ann&NewUserName=anne");
    assertFalse(works(inFirst, first));

    user("ann");
    end(ROOT, "", IAM + "user/ann");
    assertTrue(works(inSecond, second), "the name is another user's now");
    assertTrue(list(second, "").contains(inSecond.accessKeyId()));
    end(ROOT, "", IAM + "user/anne");
    assertFalse(works(inSecond, second));
    assertFalse(list(second, "").contains(inSecond.accessKeyId()));
    assertTrue(works(session(ann, second), second) && works(ofRoot, first));
  }

  @Test
  void roleLosesTheSessionsOfOneHolderOrOfAll() throws Exception {
    var bucket = bucket("role");
    var cy = user("cy");
    var trust = allowing("sts:AssumeRole", "\"Principal\":{\"AWS\":\"" + IAM + "user/cy\"}");
    call("iam", "CreateRole&RoleName=app&Path=/a/&AssumeRolePolicyDocument=" + encoded(trust));
    call("iam", "PutRolePolicy&RoleName=app" + sessionPolicy());
    var role = IAM + "role/a/app";
    var assume = "AssumeRole&RoleArn=" + encoded(role) + "&RoleSessionName=";
    var one = session(Keys.in(call(cy, "sts", assume + "one")), bucket);
    var holder = Keys.in(call(cy, "sts", assume + "two"));
    var two = session(holder, bucket);
    assertEquals(role, RawClient.element(list(bucket, role), "Issuer"));

    var assumed = "arn:aws:sts::000000000000:assumed-role/";
    for (var misspelt : List.of("ap/one", "App/one")) {
      assertRefused(
          "InvalidArgument", "no role", send(ROOT, "DELETE", target(bucket, assumed + misspelt)));
    }
    end(ROOT, "", assumed + "CofferSignOn/one");
    end(ROOT, "", assumed + "app/one");
    assertFalse(works(one, bucket));
    assertTrue(works(two, bucket));
    assertRefused(
        "InvalidArgument", "Check its path", send(ROOT, "DELETE", target("", IAM + "role/app")));
    end(ROOT, "", role);
    assertFalse(works(two, bucket));
    assertTrue(works(session(holder, bucket), bucket));
  }

  @Test
  void accountsAreKeptApart() throws Exception {
    var bucket = bucket("shared");
    var resource = "arn:aws:s3express:us-east-1:000000000000:bucket/" + bucket;
    var policy =
        allowing(
            "s3express:CreateSession",
            "\"Principal\":{\"AWS\":\"%s\"},\"Resource\":\"%s\"".formatted(GUEST_ARN, resource));
    done(raw.root("PUT", "/" + bucket + "?policy", Map.of(), policy.getBytes(UTF_8)));
    var own = session(ROOT, bucket);
    var ofGuest = session(GUEST, bucket);
    assertTrue(list(bucket, GUEST_ARN).contains(ofGuest.accessKeyId()));

    for (var stranger : List.of(GUEST, user("plain"))) {
      assertRefused("AccessDenied", "", send(stranger, "GET", target(bucket, "")));
      assertRefused("AccessDenied", "", send(stranger, "DELETE", target(bucket, "")));
      assertRefused("AccessDenied", "", send(stranger, "DELETE", target("", IAM + "root")));
    }
    assertRefused("AccessDenied", "Name the bucket", send(ROOT, "DELETE", target("", GUEST_ARN)));
    var reader = raw.createSession(bucket, Map.of("x-amz-create-session-mode", "ReadOnly"));
    assertRefused(
        "AccessDenied", "", raw.inSession(reader, "DELETE", target(bucket, ""), Map.of(), NONE));
    assertTrue(works(ofGuest, bucket));

    end(ROOT, bucket, GUEST_ARN);
    assertFalse(works(ofGuest, bucket));
    ofGuest = session(GUEST, bucket);
    end(GUEST, "", GUEST_ARN);
    assertFalse(works(ofGuest, bucket));
    assertTrue(works(own, bucket));

    for (var words : List.of("EndSessions", "EndPrincipalSessions", "ListSessions")) {
      awaitAudited("\"eventName\":\"" + words + "\"", "\"principal\":\"" + GUEST_ARN);
    }
    awaitAudited("\"eventName\":\"EndSessions\"", "\"errorCode\":\"AccessDenied\"");
  }

  private void awaitAudited(String event, String detail) throws Exception {
    long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    var log = server.data().resolve("audit.log");
    while (Files.readString(log)
        .lines()
        .noneMatch(line -> line.contains(event) && line.contains(detail))) {
      assertTrue(System.nanoTime() < deadline, event + " is not audited with " + detail);
      Thread.sleep(50);
    }
  }

  @Test
  void sessionOfAnAccessPointEndsWithThoseOfItsBucket() throws Exception {
    var bucket = bucket("behind");
    var point = "front--zone1-az1--xa-s3";
    var creation =
        "<CreateAccessPointRequest><Bucket>" + bucket + "</Bucket></CreateAccessPointRequest>";
    done(
        raw.root(
            "PUT",
            "/v20180820/accesspoint/" + point,
            Map.of("x-amz-account-id", "000000000000"),
            creation.getBytes(UTF_8)));
    var session = session(ROOT, point);
    assertTrue(works(session, point));
    assertEquals(point, RawClient.element(list(bucket, ""), "AccessPoint"));
    assertRefused("MethodNotAllowed", "the bucket", send(ROOT, "DELETE", target(point, "")));

    end(ROOT, bucket, "");
    assertFalse(works(session, point));
  }

  @Test
  void endedSessionStaysEndedInANewBucketOfThatName() throws Exception {
    var early = session(ROOT, DirectoryBuckets.name("again"));
    var bucket = bucket("again");
    assertTrue(works(early, bucket) && list(bucket, "").contains(early.accessKeyId()));
    end(ROOT, bucket, "");
    done(send(ROOT, "DELETE", "/" + bucket + "/k"));
    done(send(ROOT, "DELETE", "/" + bucket));
    assertRefused("NoSuchBucket", "", send(ROOT, "DELETE", target(bucket, "")));

    bucket("again");
    assertFalse(works(early, bucket));
    assertTrue(works(session(ROOT, bucket), bucket));
  }

  @Test
  void presignedUrlEndsWithItsSession() throws Exception {
    var bucket = bucket("presigned");
    try (var s3 = server.s3();
        var presigner =
            S3Presigner.builder()
                .s3Client(s3)
                .endpointOverride(server.endpoint())
                .region(Region.of(StartedServer.REGION))
                .credentialsProvider(StartedServer.credentials())
                .build()) {
      var url =
          presigner
              .presignGetObject(
                  get ->
                      get.signatureDuration(Duration.ofMinutes(30))
                          .getObjectRequest(of -> of.bucket(bucket).key("k")))
              .url();
      assertTrue(url.getQuery().contains("X-Amz-S3session-Token"), url.getQuery());
      assertEquals("text", done(raw.send("GET", url.getFile(), Map.of(), NONE)));

      end(ROOT, bucket, "");
      assertRefused(
          "AccessDenied", "has been ended", raw.send("GET", url.getFile(), Map.of(), NONE));
    }
  }

  @Test
  void mistakesEndNothing() throws Exception {
    var bucket = bucket("mistakes");
    var session = session(ROOT, bucket);
    var root = encoded(IAM + "root");
    for (var query :
        List.of(
            "sessions&principle=" + root,
            "sessions=" + root,
            "sessions&principal=",
            "sessions&principal=%2A",
            "sessions&principal=ann",
            "sessions&principal=" + encoded(IAM + "user/nobody"),
            "sessions&principal=" + root + "&principal=" + root)) {
      assertRefused("InvalidArgument", "", send(ROOT, "DELETE", "/" + bucket + "?" + query));
    }
    assertRefused("InvalidArgument", "Name a bucket", send(ROOT, "DELETE", "/?sessions"));
    assertRefused("InvalidRequest", "Only directory", send(ROOT, "DELETE", "/general?sessions"));
    assertTrue(works(session, bucket));

    assertTrue(Coffer.run("session", "end").contains("needs a bucket or --principal"));
    assertTrue(Coffer.run("session", "end", "").contains("takes the name of one bucket"));
  }
}
