package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.login.Flow;
import coffer.node.cli.login.Login;
import coffer.node.client.RemoteFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code coffer login --device} with a provider that departs from RFC 8628 as Google does. */
final class GoogleDeviceFlowIT {
  @TempDir Path home;

  @Test
  void personSignsInRenewsAndSignsOut() throws Exception {
    try (var google = new FakeGoogle();
        var server = StartedServer.embedded("--config", settings(google).toString())) {
      var printed = new ByteArrayOutputStream();
      var login =
          new Login(
              server.endpoint(), Optional.empty(), home, new PrintStream(printed, true, UTF_8));
      google.refuseOnePoll(428, "authorization_pending");
      google.refuseOnePoll(403, "slow_down");
      signIn(login);
      var text = printed.toString(UTF_8);
      assertTrue(text.contains("WXY-ZAB:\n\n  " + google.url() + "/device\n"), text);
      assertTrue(text.contains("Signed in as gina@example.com"), text);

      // Credentials for 15 minutes are renewed at each use.
      assertNotEquals(login.credentials(Optional.empty()), login.credentials(Optional.empty()));
      login.signOut();
      assertTrue(google.revoked());

      google.refuseOnePoll(403, "access_denied");
      assertRefused(login, "access_denied");
      google.exhaustQuota();
      assertRefused(login, "rate_limit_exceeded");
    }
  }

  private static void signIn(Login login) {
    login.signIn(new Flow.Device(), Optional.empty(), _ -> Optional.empty());
  }

  private static void assertRefused(Login login, String cause) {
    var said = assertThrows(RemoteFailure.class, () -> signIn(login)).toString();
    assertTrue(said.contains(cause), said);
  }

  private Path settings(FakeGoogle google) throws IOException {
    var secret = Files.writeString(home.resolve("secret"), FakeGoogle.SECRET);
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    return Files.writeString(
        home.resolve("coffer.conf"),
        """
        sign-on {
          issuer = "%s", client-id = web, scopes = [email], session-duration = 15m
          device-client-id = tv, device-client-secret-file = "%s"
          groups-claim = hd, groups { "example.com" = AmazonS3ReadOnlyAccess }
        }
        """
            .formatted(google.url(), secret));
  }
}
