package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;
import software.amazon.awssdk.services.sts.model.StsException;

/** Users, roles and temporary credentials, on a started server. */
@Tag("slow")
final class IamIT {

  @Test
  void boto3ManagesUsersAndRoles() throws Exception {
    try (var server = StartedServer.embedded()) {
      var output = new PythonScript("test_iam.py").run(server, server.endpoint());
      assertTrue(output.contains("Ran "), output);
      new PythonScript("bound_principals.py", Map.of(), List.of("reuse", "fill", "judge"))
          .run(server, server.endpoint());
      var audit = Files.readString(server.data().resolve("audit.log"));
      assertTrue(audit.contains("\"eventSource\":\"iam.amazonaws.com\""));
      assertTrue(audit.contains("\"eventName\":\"AssumeRoleWithWebIdentity\""));
      assertFalse(audit.contains("ecretAccessKey\"") || audit.contains("essionToken\":"));
    }
  }

  @Test
  void sessionsOfRootEndWithItsSecret() throws Exception {
    var environment = new HashMap<String, String>();
    try (var server = StartedServer.embeddedWith(environment)) {
      var before = sessionsOfRoot(server, StartedServer.SECRET);
      server.restart();
      before.forEach(session -> assertEquals(StartedServer.ACCOUNT, accountOf(server, session)));

      var changed = StartedServer.SECRET + "-changed";
      environment.put("COFFER_ROOT_SECRET_ACCESS_KEY", changed);
      server.restart();
      for (var session : before) {
        var refused = assertThrows(StsException.class, () -> accountOf(server, session));
        assertEquals("InvalidClientTokenId", refused.awsErrorDetails().errorCode());
      }
      for (var session : sessionsOfRoot(server, changed)) {
        assertEquals(StartedServer.ACCOUNT, accountOf(server, session));
      }
    }
  }

  private static List<Credentials> sessionsOfRoot(StartedServer server, String secret) {
    try (var sts = sts(server, AwsBasicCredentials.create(StartedServer.ACCESS_KEY, secret))) {
      return List.of(
          sts.getSessionToken().credentials(),
          sts.getFederationToken(request -> request.name("guest")).credentials());
    }
  }

  private static String accountOf(StartedServer server, Credentials session) {
    var credentials =
        AwsSessionCredentials.create(
            session.accessKeyId(), session.secretAccessKey(), session.sessionToken());
    try (var sts = sts(server, credentials)) {
      return sts.getCallerIdentity().account();
    }
  }

  private static StsClient sts(StartedServer server, AwsCredentials credentials) {
    return StsClient.builder()
        .endpointOverride(server.endpoint())
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StaticCredentialsProvider.create(credentials))
        .build();
  }
}
