package coffer.http.event.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.EmptyServices;
import coffer.iam.IamException;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.operation.IamParameters;
import coffer.kms.rootkey.RootKey;
import coffer.store.event.Bound;
import coffer.store.event.TargetSecrets;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The targets that calls define, and the calls that are refused. */
final class DefinitionTest {
  private static final String URL = "Endpoint=https://example.org ";
  private static final AccountDirectory ACCOUNTS =
      EmptyServices.iam(Clock.systemUTC()).directory().accounts();

  private final TargetSecrets secrets = new TargetSecrets(RootKey.copyOf(new byte[32]));

  private Definition of(String settings) {
    var values = new HashMap<>(Map.of("Name", "one"));
    for (var setting : settings.strip().split(" ")) {
      values.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    return new Definition(new IamParameters(values), ACCOUNTS, secrets);
  }

  private static void assertRefused(String why, Executable call) {
    var message = String.valueOf(assertThrows(IamException.class, call).getMessage());
    assertTrue(message.contains(why) && !message.contains("hidden"), message);
  }

  @Test
  void anUpdateKeepsWhatItDoesNotName() {
    var first =
        of(URL + "Authentication=token Secret=hidden Format=minio").webhook(Optional.empty());
    assertEquals(List.of(ACCOUNTS.operator()), first.accounts());
    assertEquals(Bound.NONE, first.bound());
    var next =
        of("Endpoint=https://example.org/v2 MaxBytes=1073741824 Accounts=*")
            .webhook(Optional.of(first));
    assertEquals("hidden", secrets.open(next));
    assertEquals(first.format(), next.format());
    assertTrue(next.admits("111111111111"));
    assertEquals(Bound.ofBytes(1 << 30), of("Format=aws").webhook(Optional.of(next)).bound());
    assertEquals(Bound.NONE, of("MaxBytes=0").webhook(Optional.of(next)).bound());
    assertNull(of("Authentication=none").webhook(Optional.of(next)).sealed());
  }

  @Test
  void secretsDoNotFollowToAnotherHost() {
    var moved = of("Endpoint=https://example.com");
    var webhook = of(URL + "Authentication=token Secret=hidden").webhook(Optional.empty());
    assertRefused("credentials again", () -> moved.webhook(Optional.of(webhook)));
    var site = of(URL + "AccessKeyId=id Secret=hidden").site(Optional.empty());
    assertRefused("credentials again", () -> moved.site(Optional.of(site)));
    assertEquals("hidden", secrets.open(of("BytesPerSecond=5").site(Optional.of(site))));
  }

  @ParameterizedTest
  @CsvSource({
    "Endpoint=http://example.org, not encrypted",
    "Endpoint=http://127.0.0.1.example.org, not encrypted",
    "Endpoint=ftp://example.org, must begin with",
    "Endpoint=https://user:hidden@example.org, 'no user, password'",
    "Endpoint=https://example.org:70000, host and port",
    "Endpoint=https://hidden^, malformed",
    "Name=a#b, 'letters, digits'",
    "Secret=hidden, needs the authentication",
    "Authentication=token, needs a secret",
    "Authentication=token Secret=hiddenä, printable ASCII",
    "Authentication=signature Secret=hidden, whsec_",
    "Authorities=hidden, certificates in PEM",
    "Accounts=nobody, cannot be found",
    "Region=eu, no setting Region",
    "Concurrency=0, greater than",
    "MaxBytes=-1, integer from",
    "MaxBytes=1023, integer from"
  })
  void badWebhooksAreRefused(String settings, String why) {
    assertRefused(why, () -> of(URL + settings).webhook(Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({
    "AccessKeyId=id, together with its secret",
    "Endpoint=https://example.org/bucket, only a scheme",
    "Format=aws, no setting Format"
  })
  void badSitesAreRefused(String settings, String why) {
    assertRefused(why, () -> of(URL + settings).site(Optional.empty()));
  }
}
