package coffer.http.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SignedRequest;
import coffer.http.fakes.Samples;
import coffer.http.wire.S3Request;
import coffer.store.identity.ConfiguredIdentities;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with paths that the AWS SDK for JavaScript 3.1193 sent to 127.0.0.1. */
final class DoubledSlashTest {
  private static final String BUCKET = "/" + Samples.DIRECTORY;
  private static final Clock CLOCK = Clock.fixed(Samples.NOW, ZoneOffset.UTC);

  private final SessionTickets tickets =
      new SessionTickets(new byte[32], new SecureRandom(), CLOCK);
  private final Authentication authentication =
      new Authentication(
          new ConfiguredIdentities(
              List.of(
                  new ConfiguredIdentities.Account(
                      Samples.ACCOUNT,
                      List.of(new ConfiguredIdentities.Credentials("AKIDEXAMPLE", "secret")),
                      List.of()))),
          tickets,
          (request, signed, secret, body) -> new PayloadSigning.Unsigned(),
          false);

  private S3Request authenticated(
      String target, String accessKeyId, Optional<String> token, Map<String, String> headers) {
    var signed =
        new SignedRequest(
            accessKeyId,
            "20260101T000000Z",
            "20260101",
            "us-east-1",
            "s3express",
            List.of("host"),
            "0".repeat(64),
            token,
            false);
    return authentication.authenticate(Samples.request("GET", target, headers), signed).request();
  }

  private Optional<String> inSession(boolean doubled, String target) {
    var session =
        tickets.issue(
            Samples.DIRECTORY,
            SessionTicket.Mode.READ_WRITE,
            "arn:aws:iam::000000000000:root",
            Optional.empty(),
            doubled);
    assertEquals(session.ticket(), tickets.open(session.token()));
    var id = session.ticket().accessKeyId();
    return authenticated(target, id, Optional.of(session.token()), Map.of()).key();
  }

  @Test
  void sessionRecordsDoubledSlash() {
    assertTrue(DoubledSlash.isIn(Samples.request("GET", BUCKET + "//?session", Map.of())));
    assertFalse(DoubledSlash.isIn(Samples.request("GET", BUCKET + "/?session", Map.of())));
    assertFalse(DoubledSlash.isIn(Samples.request("GET", BUCKET + "?session", Map.of())));
    assertEquals(Optional.of("a"), inSession(true, BUCKET + "//a"));
    assertEquals(Optional.of("/a"), inSession(true, BUCKET + "///a"));
    assertEquals(Optional.empty(), inSession(true, BUCKET + "//"));
    assertEquals(Optional.of("a"), inSession(true, BUCKET + "/a"));
    assertEquals(Optional.of("/a"), inSession(false, BUCKET + "//a"));
    assertEquals(Optional.of("/"), inSession(false, BUCKET + "//"));
  }

  @ParameterizedTest
  @CsvSource({
    "//c, aws-sdk-js/3.931.0, c",
    "///c, aws-sdk-js/3.1193.0, /c",
    "//c, aws-sdk-js/3.930.0, /c",
    "//c, aws-sdk-js/3, /c",
    "//c, aws-sdk-js/3.99999999999999999999, c",
    "//c, aws-sdk-go-v2/1.40.0, /c",
    "//c, '', /c",
  })
  void copiesAreRecognizedByUserAgent(String path, String agent, String key) {
    var request =
        authenticated(
            BUCKET + path, "AKIDEXAMPLE", Optional.empty(), Map.of("x-amz-user-agent", agent));
    assertEquals(Optional.of(key), request.key());
    assertEquals(BUCKET + path, request.rawPath());
  }

  @Test
  void createSessionNeverAddressesAnObject() {
    var none = Optional.<String>empty();
    assertEquals(none, authenticated(BUCKET + "//?session", "AKIDEXAMPLE", none, Map.of()).key());
    var agent = Map.of("x-amz-user-agent", "aws-sdk-js/3.1193.0");
    assertEquals(
        Optional.of("/a"),
        authenticated("/" + Samples.GENERAL + "//a", "AKIDEXAMPLE", none, agent).key());
  }
}
