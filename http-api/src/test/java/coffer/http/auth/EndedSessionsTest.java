package coffer.http.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SignedRequest;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.leniency.Strictness;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.session.Revocations;
import coffer.store.session.SessionScope;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The revocation that a ticket carries. */
final class EndedSessionsTest {
  private Revocations revocations = Revocations.NONE;
  private final SessionTickets tickets =
      new SessionTickets(new byte[32], new SecureRandom(), Clock.systemUTC(), () -> revocations);
  private final Authentication authentication =
      new Authentication(
          new ConfiguredIdentities(
              List.of(
                  new Account(
                      Samples.ACCOUNT, List.of(new Credentials("AKID", "secret")), List.of()))),
          tickets,
          (_, _, _, _) -> new PayloadSigning.Unsigned(),
          false);

  private Caller caller(String id, Optional<String> token) {
    var signed =
        new SignedRequest(
            id,
            "20260101T000000Z",
            "20260101",
            "us-east-1",
            "s3express",
            List.of("host"),
            "",
            token,
            false);
    var request = Samples.request("GET", "/" + Samples.DIRECTORY + "/key", Map.of());
    return authentication.authenticate(request, signed).caller();
  }

  private Caller root() {
    return caller("AKID", Optional.empty());
  }

  private SessionTickets.Credentials sessionOf(Caller creator) {
    var mode = SessionTicket.Mode.READ_WRITE;
    return tickets.issue(
        Samples.DIRECTORY, mode, creator, SessionEncryption.UNDECIDED, false, Strictness.LENIENT);
  }

  private Caller use(SessionTickets.Credentials session) {
    return caller(session.ticket().accessKeyId(), Optional.of(session.token()));
  }

  private void endAll() {
    revocations = new Revocations(7, 0, Map.of(Samples.DIRECTORY, Map.of(SessionScope.ALL, 7L)));
  }

  @Test
  void ticketKeepsTheFormatOfEarlierReleasesUntilTheFirstRevocation() {
    var before = sessionOf(root());
    endAll();
    var after = sessionOf(root());

    assertEquals(
        TicketFormat.encode(before.ticket()).length + Long.BYTES,
        TicketFormat.encode(after.ticket()).length);
    assertEquals(S3Error.AccessDenied, assertThrows(S3Exception.class, () -> use(before)).error());
    assertEquals(after.ticket(), ((Caller.Session) use(after)).ticket());
  }

  /** The request may have waited for admission with policies that have been withdrawn since. */
  @Test
  void sessionOfARequestFromBeforeTheRevocationIsEnded() {
    var waiting = root();
    endAll();
    var session = sessionOf(waiting);

    assertEquals(S3Error.AccessDenied, assertThrows(S3Exception.class, () -> use(session)).error());
  }
}
