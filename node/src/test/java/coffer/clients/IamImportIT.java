package coffer.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.RemoteFailure;
import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import coffer.node.importer.iam.IamImport;
import coffer.node.importer.iam.RecordedReport;
import coffer.node.importer.iam.SampleExport;
import coffer.node.runtime.LiveFolder;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** MinIO's users with their old credentials, on a started server. */
final class IamImportIT {
  private static final String DENIED = "AccessDenied";
  private static final String UNKNOWN = "InvalidAccessKeyId";
  private static final String OK = "OK";

  @Test
  void oldCredentialsDoWhatTheyDid(@TempDir Path folder) throws Exception {
    var archive = IamImport.read(new SampleExport().writeTo(folder)).withRoot(SampleExport.ROOT);
    try (var server = StartedServer.start();
        var root = client(server, StartedServer.credentials().resolveCredentials())) {
      for (var path : List.of("/data", "/home", "/data/a", "/data/secret/a")) {
        root.send("PUT", path, Map.of());
      }
      archive.run(root, false, new RecordedReport());
      var again = new RecordedReport();
      archive.run(root, false, again);
      assertEquals(List.of(), again.planned());

      checkRights(server);
      checkKmsKeys(server);
      checkOddIds(server);
      checkNarrowedKey(server, root);
      var taken =
          Map.of(
              "UserName", "bob",
              "AccessKeyId", StartedServer.ACCESS_KEY,
              "SecretAccessKey", SampleExport.SECRET);
      assertEquals(
          "EntityAlreadyExists",
          assertThrows(RemoteFailure.class, () -> root.query("iam", "ImportAccessKey", taken))
              .code());

      server.stop();
      assertTrue(Files.readString(server.data().resolve("audit.log")).contains("ImportAccessKey"));
      assertFalse(server.output().toString().contains(SampleExport.SECRET));
      try (var files = LiveFolder.walk(server.data())) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          assertFalse(
              new String(LiveFolder.read(file), ISO_8859_1).contains(SampleExport.SECRET),
              file::toString);
        }
      }
    }
  }

  private static void checkRights(StartedServer server) {
    assertEquals(OK, outcome(server, key("alice-app"), "PUT", "/home/alice/a"));
    assertEquals(DENIED, outcome(server, key("alice-app"), "PUT", "/home/bob/a"));
    assertEquals(OK, outcome(server, key("dave"), "GET", "/data"));
    assertEquals(DENIED, outcome(server, key("bob-plain"), "GET", "/data/secret/a"));
    assertEquals(OK, outcome(server, key("root-app"), "GET", "/data/secret/a"));
    for (var id : List.of("gone", "gone-app", "bob-off", "erin")) {
      assertEquals(UNKNOWN, outcome(server, key(id), "GET", "/data/a"), id);
    }
    try (var admin = client(server, key("carol"))) {
      assertEquals(
          DENIED,
          assertThrows(RemoteFailure.class, () -> admin.query("iam", "ListUsers", Map.of()))
              .code());
    }
  }

  private static void checkKmsKeys(StartedServer server) {
    try (var kms = server.kms();
        var bob = client(server, key("bob"))) {
      var headers =
          Map.of(
              "x-amz-server-side-encryption",
              "aws:kms",
              "x-amz-server-side-encryption-aws-kms-key-id",
              kms.createKey().keyMetadata().arn());
      bob.send("PUT", "/data/sealed", Map.of(), headers, new byte[1]);
      assertEquals(OK, outcome(server, key("bob-read"), "GET", "/data/sealed"));
    }
  }

  private static void checkOddIds(StartedServer server) throws Exception {
    for (var key :
        List.of(
            AwsBasicCredentials.create("a/b", "made-up-slash"),
            AwsBasicCredentials.create("sp ace", "made-up-space"),
            AwsBasicCredentials.create("svc:ci#1", "made-up-o d+d/&=%ü"))) {
      boolean reads = !key.accessKeyId().startsWith("svc");
      assertEquals(reads ? OK : DENIED, outcome(server, key, "GET", "/data/a"));
      for (var url : List.of(presigned(server, key), presignedByVersion2(server, key))) {
        var connection = (HttpURLConnection) url.toURL().openConnection();
        assertEquals(reads ? 200 : 403, connection.getResponseCode(), url::toString);
        try (var body = reads ? connection.getInputStream() : connection.getErrorStream()) {
          assertEquals(!reads, new String(body.readAllBytes(), UTF_8).contains("not authorized"));
        }
      }
    }
  }

  private static void checkNarrowedKey(StartedServer server, SignedClient root) {
    var forBob =
        """
        {"Statement": {"Effect": "Allow", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::data/*",
          "Principal": {"AWS": "arn:aws:iam::000000000000:user/minio-import/bob"}}}
        """;
    root.send("PUT", "/data", Map.of("policy", ""), Map.of(), forBob.getBytes(UTF_8));
    for (var reader : List.of(key("bob-read"), session(server, key("bob-read")))) {
      assertEquals(OK, outcome(server, reader, "GET", "/data/a"));
      assertEquals(DENIED, outcome(server, reader, "PUT", "/data/b"));
    }
    var session = session(server, key("bob-until"));
    assertEquals(OK, outcome(server, session, "PUT", "/data/b"));
    root.query(
        "iam",
        "ImportAccessKey",
        Map.of(
            "UserName", "bob",
            "AccessKeyId", "bob-until",
            "SecretAccessKey", key("bob-until").secretAccessKey(),
            "Expiration", "2020-01-01T00:00:00Z"));
    for (var expired : List.of(key("bob-until"), session)) {
      assertEquals(UNKNOWN, outcome(server, expired, "GET", "/data/a"));
    }
  }

  private static AwsCredentials key(String id) {
    return AwsBasicCredentials.create(id, SampleExport.SECRET + id);
  }

  private static AwsCredentials session(StartedServer server, AwsCredentials key) {
    try (var client = client(server, key)) {
      var made =
          client.query("sts", "GetSessionToken", Map.of()).child("Credentials").orElseThrow();
      return AwsSessionCredentials.create(
          made.childText("AccessKeyId").orElseThrow(),
          made.childText("SecretAccessKey").orElseThrow(),
          made.childText("SessionToken").orElseThrow());
    }
  }

  private static SignedClient client(StartedServer server, AwsCredentials key) {
    return SignedClient.of(
        new S3Access(
            StaticCredentialsProvider.create(key),
            StartedServer.REGION,
            Optional.of(server.endpoint()),
            true,
            Optional.empty()));
  }

  private static String outcome(
      StartedServer server, AwsCredentials key, String method, String path) {
    try (var client = client(server, key)) {
      client.send(method, path, Map.of());
      return OK;
    } catch (RemoteFailure refused) {
      return refused.code();
    }
  }

  private static URI presigned(StartedServer server, AwsCredentials key) throws Exception {
    try (var presigner =
        S3Presigner.builder()
            .endpointOverride(server.endpoint("127.0.0.1"))
            .region(Region.of(StartedServer.REGION))
            .credentialsProvider(StaticCredentialsProvider.create(key))
            .build()) {
      return presigner
          .presignGetObject(
              request ->
                  request
                      .signatureDuration(Duration.ofHours(1))
                      .getObjectRequest(object -> object.bucket("data").key("a")))
          .url()
          .toURI();
    }
  }

  private static URI presignedByVersion2(StartedServer server, AwsCredentials key)
      throws Exception {
    long expires = Instant.now().getEpochSecond() + 3600;
    var mac = Mac.getInstance("HmacSHA1");
    mac.init(new SecretKeySpec(key.secretAccessKey().getBytes(UTF_8), "HmacSHA1"));
    var signature = mac.doFinal(("GET\n\n\n" + expires + "\n/data/a").getBytes(UTF_8));
    return server
        .endpoint()
        .resolve(
            "/data/a?AWSAccessKeyId=%s&Expires=%d&Signature=%s"
                .formatted(
                    URLEncoder.encode(key.accessKeyId(), UTF_8).replace("+", "%20"),
                    expires,
                    URLEncoder.encode(Base64.getEncoder().encodeToString(signature), UTF_8)));
  }
}
