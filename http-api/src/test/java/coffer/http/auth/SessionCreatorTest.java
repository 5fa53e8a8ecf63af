package coffer.http.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.EmptyServices;
import coffer.iam.operation.IamCall;
import coffer.iam.operation.IamParameters;
import coffer.iam.operation.IamService;
import coffer.kms.key.KmsCallListener.Origin;
import coffer.kms.ring.MemoryKeyRing;
import coffer.leniency.Strictness;
import coffer.policy.Principal;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.ConfiguredIdentities.User;
import coffer.store.identity.Identities;
import coffer.store.identity.KeyUses;
import coffer.store.identity.ReplicatedIdentities;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The session of a directory bucket belongs to the identity that created it. */
final class SessionCreatorTest {
  private static final String ACCOUNT = "000000000000";
  private static final String BOB = "arn:aws:iam::" + ACCOUNT + ":user/bob";
  private static final Map<String, String> NAME = Map.of("UserName", "bob");
  private static final Credentials ROOT_KEY = new Credentials("AKIAROOT", "first");

  private final Clock clock = Clock.systemUTC();
  private final IamService iam = EmptyServices.iam(clock);
  private final SessionTickets tickets =
      new SessionTickets(new byte[32], new SecureRandom(), clock);
  private final Identities identities = configured(List.of(ROOT_KEY), List.of());

  private Identities configured(List<Credentials> rootKeys, List<User> users) {
    return new ReplicatedIdentities(
        new ConfiguredIdentities(List.of(new Account(ACCOUNT, rootKeys, users))),
        iam,
        new KeyUses(new MemoryKeyRing(), iam.directory(), clock, "us-east-1"));
  }

  private void manage(String operation, Map<String, String> parameters) {
    var origin = new Origin("", "", "", "", true);
    var call = new IamCall(Principal.root(ACCOUNT), new IamParameters(parameters), origin);
    iam.perform(iam.operation(operation).orElseThrow(), call).toCompletableFuture().join();
  }

  private SessionTicket session(Caller creator) {
    var mode = SessionTicket.Mode.READ_WRITE;
    return tickets.open(
        tickets
            .issue("b", mode, creator, SessionEncryption.UNDECIDED, false, Strictness.LENIENT)
            .token());
  }

  private SessionTicket sessionOfBob() {
    return session(new Caller.Iam(identities.principal(BOB).orElseThrow(), "AKIABOB", "s3"));
  }

  private Optional<String> creator(SessionTicket ticket, Identities known) {
    return tickets.creator(ticket, known).map(Principal::name);
  }

  @Test
  void newUserOfAnOldNameRevivesNoSession() {
    manage("CreateUser", NAME);
    for (int holder = 0; holder < 2; holder++) {
      var session = sessionOfBob();
      assertEquals(Optional.of("bob"), creator(session, identities));
      manage("DeleteUser", NAME);
      manage("CreateUser", NAME);
      assertEquals(Optional.empty(), creator(session, identities));
    }
  }

  @Test
  void sessionFollowsARenamedUser() {
    manage("CreateUser", NAME);
    var session = sessionOfBob();
    manage("UpdateUser", Map.of("UserName", "bob", "NewUserName", "rob"));
    manage("CreateUser", NAME);
    assertEquals(Optional.of("rob"), creator(session, identities));
  }

  @Test
  void configuredUserInheritsNothingOfADeletedOne() {
    manage("CreateUser", NAME);
    var earlier = sessionOfBob();
    manage("DeleteUser", NAME);
    var bob = new User("bob", List.of(new Credentials("AKIABOB", "secret")), List.of());
    var later = configured(List.of(), List.of(bob));
    var key = later.accessKey("AKIABOB").orElseThrow();
    assertEquals(List.of(BOB + "#1"), key.principal().namesOf(BOB));
    assertEquals(Optional.empty(), creator(earlier, later));
    assertEquals(Optional.of("bob"), creator(session(new Caller.Iam(key, "s3")), later));
  }

  @Test
  void sessionOfRootEndsWithItsKeyOrSecret() {
    var session = session(new Caller.Iam(identities.accessKey("AKIAROOT").orElseThrow(), "s3"));
    assertTrue(session.accessKeyId().matches("ASIA[A-Z0-9]{16}"), session.accessKeyId());
    var other = new Credentials("AKIAOTHER", "first");
    assertEquals(
        Optional.of("root"), creator(session, configured(List.of(other, ROOT_KEY), List.of())));
    for (var changed : List.of(other, new Credentials("AKIAROOT", "second"))) {
      assertEquals(Optional.empty(), creator(session, configured(List.of(changed), List.of())));
    }
  }

  @Test
  void sessionOfRootFromAnEarlierReleaseIsAccepted() {
    var root = Principal.root(ACCOUNT).arn();
    var issued = tickets.issue("b", SessionTicket.Mode.READ_WRITE, root, Optional.empty(), false);
    assertEquals(Optional.of("root"), creator(issued.ticket(), identities));
  }
}
