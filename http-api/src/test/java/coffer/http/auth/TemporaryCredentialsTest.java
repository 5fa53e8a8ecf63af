package coffer.http.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SignedRequest;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.policy.Principal;
import coffer.store.identity.Identities;
import coffer.store.identity.TemporaryTicket;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class TemporaryCredentialsTest {
  private static final Principal ANN = Samples.user("ann");
  private static final int SECONDS = 900;

  private boolean deleted;
  private final Identities identities =
      new Identities() {
        @Override
        public Optional<AccessKey> accessKey(String accessKeyId) {
          return Optional.empty();
        }

        @Override
        public Optional<Principal> principal(String arn) {
          return Optional.empty();
        }

        @Override
        public Optional<Principal> principal(TemporaryTicket ticket) {
          return Optional.of(ANN).filter(user -> !deleted);
        }
      };

  private final TemporaryCredentials.Credentials issued =
      at(0).temporary().issue(ticket("ASIAONE", List.of())).orElseThrow();

  private static SessionTickets at(long seconds) {
    var clock = Clock.fixed(Samples.NOW.plusSeconds(seconds), ZoneOffset.UTC);
    return new SessionTickets(new byte[32], new SecureRandom(), clock);
  }

  private static TemporaryTicket ticket(String accessKeyId, List<String> policies) {
    long now = Samples.NOW.toEpochMilli();
    return new TemporaryTicket(
        TemporaryTicket.Kind.SESSION,
        accessKeyId,
        ANN.arn(),
        ANN.principalId(),
        "",
        now,
        now + SECONDS * 1000L,
        policies,
        List.of(),
        Map.of(),
        null,
        Set.of(),
        null,
        Map.of());
  }

  /** A "signature" is simply the secret it was made with. */
  private S3Call authenticate(
      long seconds, String bucket, String id, String secret, Map<String, String> headers) {
    var authentication =
        new Authentication(
            identities,
            at(seconds),
            (request, signed, expected, body) -> {
              if (!signed.signature().equals(expected)) {
                throw new S3Exception(S3Error.SignatureDoesNotMatch);
              }
              return new PayloadSigning.Unsigned();
            },
            false);
    var signed =
        new SignedRequest(
            id,
            "20260101T000000Z",
            "20260101",
            "us-east-1",
            "s3",
            List.of("host"),
            secret,
            Optional.ofNullable(headers.get("x-amz-s3session-token")),
            false);
    return authentication.authenticate(
        Samples.request("GET", "/" + bucket + "/key", headers), signed);
  }

  private S3Error refusal(long seconds, String id, String secret, String token) {
    return assertThrows(
            S3Exception.class,
            () ->
                authenticate(seconds, "bucket", id, secret, Map.of("x-amz-security-token", token)))
        .error();
  }

  @Test
  void credentialsAreValidOnAnyNodeUntilExpiry() {
    var token = Map.of("x-amz-security-token", issued.token());
    var call = authenticate(SECONDS - 1, "bucket", "ASIAONE", issued.secret(), token);
    assertEquals(ANN, call.caller().principal());
    assertEquals(
        S3Error.ExpiredToken, refusal(SECONDS, "ASIAONE", issued.secret(), issued.token()));
  }

  @Test
  void tokenIdAndSecretMustBelongTogether() {
    var other = at(0).temporary().issue(ticket("ASIATWO", List.of())).orElseThrow();
    var secret = issued.secret();
    assertEquals(S3Error.InvalidToken, refusal(0, "ASIAONE", secret, other.token()));
    assertEquals(S3Error.InvalidToken, refusal(0, "ASIAONE", secret, issued.token() + "A"));
    assertEquals(
        S3Error.SignatureDoesNotMatch, refusal(0, "ASIAONE", other.secret(), issued.token()));
    var session =
        at(0).issue("bucket", SessionTicket.Mode.READ_ONLY, ANN.arn(), Optional.empty(), false);
    assertEquals(S3Error.InvalidToken, refusal(0, "ASIAONE", secret, session.token()));
    deleted = true;
    assertEquals(S3Error.InvalidAccessKeyId, refusal(0, "ASIAONE", secret, issued.token()));
  }

  /** A session of a directory bucket ends with the credentials that created it. */
  @Test
  void s3SessionsEndWithTheirCredentials() {
    var token = Map.of("x-amz-security-token", issued.token());
    long late = SECONDS - 10;
    var creator = authenticate(late, "bucket", "ASIAONE", issued.secret(), token).caller();
    var session =
        at(late)
            .issue(
                Samples.DIRECTORY,
                SessionTicket.Mode.READ_ONLY,
                creator.reference(),
                Optional.empty(),
                false);
    var headers = Map.of("x-amz-s3session-token", session.token());
    var id = session.ticket().accessKeyId();
    var call = authenticate(SECONDS - 1, Samples.DIRECTORY, id, session.secret(), headers);
    assertEquals(ANN, call.caller().principal());
    var refused =
        assertThrows(
            S3Exception.class,
            () -> authenticate(SECONDS, Samples.DIRECTORY, id, session.secret(), headers));
    assertEquals(S3Error.AccessDenied, refused.error());
  }

  @Test
  void sizeOfSessionPoliciesIsLimited() {
    var random = new Random(1);
    var text = new StringBuilder();
    random.ints(6000, 'a', 'z').forEach(text::appendCodePoint);
    assertTrue(at(0).temporary().issue(ticket("ASIA", List.of(text.toString()))).isEmpty());
    var compressible = "s3:GetObject ".repeat(400);
    assertTrue(at(0).temporary().issue(ticket("ASIA", List.of(compressible))).isPresent());
  }
}
