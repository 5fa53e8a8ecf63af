package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** Accounts that are made while a server runs, by {@code coffer account} and by the API. */
@Tag("slow")
final class AccountsIT {
  private static final String BUCKET = "of-acme";

  @Test
  void accountsAreServedAuditedAndRestored(@TempDir Path folder) throws Exception {
    var settings = Files.writeString(folder.resolve("coffer.conf"), "lifecycle.interval = 1s\n");
    var restored = folder.resolve("restored");
    AwsBasicCredentials key;
    try (var server = StartedServer.start("--config", settings.toString())) {
      var made = new ObjectMapper().readTree(account(server, "create", "acme", "--json"));
      key =
          AwsBasicCredentials.create(
              made.path("accessKeyId").asText(), made.path("secretAccessKey").asText());
      try (var s3 = s3(server, key)) {
        fill(s3);
        new PythonScript("test_accounts.py").run(server, server.endpoint());
        awaitExpiry(s3);
      }
      account(server, "limit", "acme", "--requests", "1000", "--bytes", "20MiB/s");
      var data = server.data();
      var place = folder.resolve("backup").toString();
      Coffer.run("backup", "--to", place, "--data", data.toString());
      var rootKey = data.resolve("root-key").toString();
      Coffer.run("restore", "--from", place, "--data", restored.toString(), "--root-key", rootKey);
      var audit = Files.readString(data.resolve("audit.log"));
      Stream.of("CreateAccount", "SuspendAccount", "ReplaceAccountRootKey", "DeleteAccount")
          .forEach(name -> assertTrue(audit.contains("\"eventName\":\"" + name + "\""), name));
      assertFalse(audit.contains("ecretAccessKey\""));
      assertFalse((audit + server.output()).contains(key.secretAccessKey()));
    }
    try (var server = StartedServer.embeddedIn(restored);
        var s3 = s3(server, key)) {
      assertEquals("v", s3.getObjectAsBytes(get -> get.bucket(BUCKET).key("kept")).asUtf8String());
      var listed = account(server, "list");
      assertTrue(listed.matches("(?s).* acme +active [^\n]*1,000 requests/s, 20 MiB/s.*"), listed);
      assertFalse(listed.contains("deleted"), listed);
    }
  }

  private static void fill(S3Client s3) {
    s3.createBucket(bucket -> bucket.bucket(BUCKET));
    Stream.of("kept", "old")
        .forEach(
            key -> s3.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromString("v")));
    var rule =
        LifecycleRule.builder()
            .status(ExpirationStatus.ENABLED)
            .filter(filter -> filter.prefix("old"))
            .expiration(when -> when.date(Instant.parse("2020-01-01T00:00:00Z")))
            .build();
    s3.putBucketLifecycleConfiguration(
        put -> put.bucket(BUCKET).lifecycleConfiguration(rules -> rules.rules(rule)));
  }

  /** Background work finds the buckets of an account that did not exist at the start. */
  private static void awaitExpiry(S3Client s3) throws InterruptedException {
    var end = Instant.now().plus(Duration.ofSeconds(30));
    while (s3.listObjectsV2(list -> list.bucket(BUCKET)).keyCount() > 1) {
      assertTrue(Instant.now().isBefore(end), "the lifecycle rule has not run");
      Thread.sleep(100);
    }
  }

  private static String account(StartedServer server, String... words) throws Exception {
    var environment = new HashMap<>(PythonScript.clientOf(server.endpoint()));
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    return Coffer.launch(
        environment, Stream.concat(Stream.of("account"), Stream.of(words)).toArray(String[]::new));
  }

  private static S3Client s3(StartedServer server, AwsBasicCredentials key) {
    return S3Client.builder()
        .endpointOverride(server.endpoint())
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StaticCredentialsProvider.create(key))
        .build();
  }
}
