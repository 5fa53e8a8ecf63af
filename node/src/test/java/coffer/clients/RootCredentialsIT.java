package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.StsException;

/** The root credentials that a node generates, and {@code coffer root-credentials rotate}. */
final class RootCredentialsIT {
  private static final Map<String, String> GENERATED =
      Map.of("COFFER_ROOT_ACCESS_KEY_ID", "", "COFFER_ROOT_SECRET_ACCESS_KEY", "");

  @Test
  void rotationEndsTheOldCredentialsAndTheirSessionsForGood(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.startWith(GENERATED)) {
      var file = server.data().resolve("root-credentials");
      var oldFile = Files.readAllBytes(file);
      var old = credentials(server);
      var ended = List.of(old, session(server, old));

      var said = Coffer.launch("root-credentials", "rotate", "--data", server.data().toString());
      var rotated = credentials(server);
      ended.forEach(credentials -> assertRefused(server, credentials));
      var session = session(server, rotated);

      var place = folder.resolve("backup").toString();
      var restored = folder.resolve("restored");
      Coffer.run("backup", "--to", place, "--data", server.data().toString());
      Coffer.run(
          "restore",
          "--from",
          place,
          "--data",
          restored.toString(),
          "--keys-only",
          "--root-key",
          server.data().resolve("root-key").toString());
      assertEquals(Files.readString(file), Files.readString(restored.resolve("root-credentials")));

      // As after a restore of the file, or on a node that was down.
      Files.write(file, oldFile);
      server.restart();
      ended.forEach(credentials -> assertRefused(server, credentials));
      assertEquals(rotated, credentials(server));
      assertEquals(StartedServer.ACCOUNT, account(server, session));

      var printed = said + server.output();
      assertTrue(said.contains(rotated.accessKeyId()), said);
      assertFalse(
          printed.contains(old.secretAccessKey()) || printed.contains(rotated.secretAccessKey()));
    }
  }

  private static AwsCredentials credentials(StartedServer server) throws IOException {
    var file = new Properties();
    try (var text = Files.newBufferedReader(server.data().resolve("root-credentials"))) {
      file.load(text);
    }
    return AwsBasicCredentials.create(
        file.getProperty("AWS_ACCESS_KEY_ID"), file.getProperty("AWS_SECRET_ACCESS_KEY"));
  }

  private static AwsCredentials session(StartedServer server, AwsCredentials of) {
    try (var sts = sts(server, of)) {
      var issued = sts.getSessionToken().credentials();
      return AwsSessionCredentials.create(
          issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken());
    }
  }

  private static void assertRefused(StartedServer server, AwsCredentials credentials) {
    var refused = assertThrows(StsException.class, () -> account(server, credentials));
    assertEquals("InvalidClientTokenId", refused.awsErrorDetails().errorCode());
  }

  private static String account(StartedServer server, AwsCredentials credentials) {
    try (var sts = sts(server, credentials)) {
      return sts.getCallerIdentity().account();
    }
  }

  private static StsClient sts(StartedServer server, AwsCredentials credentials) {
    return StsClient.builder()
        .endpointOverride(server.endpoint())
        .region(Region.US_EAST_1)
        .credentialsProvider(StaticCredentialsProvider.create(credentials))
        .build();
  }
}
