package coffer.store.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.iam.directory.IamDirectory;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamCall;
import coffer.iam.operation.IamHosts;
import coffer.iam.operation.IamParameters;
import coffer.iam.operation.IamService;
import coffer.iam.operation.KeyImportHost;
import coffer.kms.key.KmsCallListener.Origin;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.kms.service.MovableClock;
import coffer.policy.Principal;
import coffer.store.identity.TemporaryTicket.Kind;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReplicatedIdentitiesTest {
  private static final String ACCOUNT = "000000000000";
  private static final String TRUST =
      "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \"000000000000\"},"
          + " \"Action\": \"sts:AssumeRole\"}}";

  private final MovableClock clock = new MovableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final IamService iam =
      new IamService(
          ring,
          new IamDirectory(ring, List.of()),
          RootKey.copyOf(new byte[32]),
          policy -> {},
          new SecureRandom(),
          clock,
          "us-east-1",
          IamHosts.withoutS3(new KeyImportHost(ACCOUNT, _ -> false)));
  private final KeyUses uses = new KeyUses(ring, iam.directory(), clock, "us-east-1");
  private final ReplicatedIdentities identities =
      new ReplicatedIdentities(new ConfiguredIdentities(List.of()), iam, uses);

  private static String text(Map<String, Object> answer, String name) {
    return Objects.requireNonNull(answer.get(name), name).toString();
  }

  private Map<String, Object> call(String name, String... parameters) {
    var values = new HashMap<String, String>();
    for (int at = 0; at < parameters.length; at += 2) {
      values.put(parameters[at], parameters[at + 1]);
    }
    var call =
        new IamCall(
            Principal.root(ACCOUNT), new IamParameters(values), new Origin("", "", "", "", true));
    var answer =
        iam.perform(iam.operation(name).orElseThrow(), call).toCompletableFuture().join().values();
    return answer.values().stream().findFirst().orElse(null) instanceof Fields made
        ? made.values()
        : answer;
  }

  private String key() {
    call("CreateUser", "UserName", "ann");
    return text(call("CreateAccessKey", "UserName", "ann"), "AccessKeyId");
  }

  @Test
  void principalIsCachedUntilNextChange() {
    var id = key();
    var first = identities.accessKey(id).orElseThrow();
    assertSame(first, identities.accessKey(id).orElseThrow());
    call("AddUserToGroup", "GroupName", group(), "UserName", "ann");
    assertEquals(1, identities.accessKey(id).orElseThrow().principal().policies().size());
    call("UpdateAccessKey", "UserName", "ann", "AccessKeyId", id, "Status", "Inactive");
    assertTrue(identities.accessKey(id).isEmpty());
  }

  private String group() {
    call("CreateGroup", "GroupName", "g");
    call(
        "AttachGroupPolicy",
        "GroupName",
        "g",
        "PolicyArn",
        "arn:aws:iam::aws:policy/ReadOnlyAccess");
    return "g";
  }

  @Test
  void sessionEndsWithItsRole() {
    var role = call("CreateRole", "RoleName", "r", "AssumeRolePolicyDocument", TRUST);
    var ticket =
        new TemporaryTicket(
            Kind.ROLE,
            "ASIATEST",
            text(role, "Arn"),
            text(role, "RoleId"),
            "s",
            0,
            0,
            List.of(),
            List.of(),
            Map.of(),
            null,
            Set.of(),
            null,
            Map.of());
    var principal = identities.principal(ticket).orElseThrow();
    assertEquals("arn:aws:sts::000000000000:assumed-role/r/s", principal.arn());
    assertTrue(identities.accessKey("ASIATEST").isEmpty());
    call("DeleteRole", "RoleName", "r");
    assertTrue(identities.principal(ticket).isEmpty());
    call("CreateRole", "RoleName", "r", "AssumeRolePolicyDocument", TRUST);
    assertTrue(identities.principal(ticket).isEmpty());
  }

  @Test
  void cachedKeyAndItsSessionEndAtTheExpiration() {

    var user = call("CreateUser", "UserName", "ann");
    call(
        "ImportAccessKey",
        "UserName",
        "ann",
        "AccessKeyId",
        "app",
        "SecretAccessKey",
        "12345678",
        "Expiration",
        "2026-01-01T00:01:00Z");
    var key = IssuingKey.of(identities.accessKey("app").orElseThrow());
    var ticket =
        new TemporaryTicket(
            Kind.SESSION,
            "ASIATEST",
            text(user, "Arn"),
            text(user, "UserId"),
            "",
            0,
            0,
            List.of(),
            List.of(),
            Map.of(),
            key,
            Set.of(),
            null,
            Map.of());
    assertTrue(identities.principal(ticket).isPresent());
    clock.advance(Duration.ofMinutes(1));
    assertTrue(identities.accessKey("app").isEmpty());
    assertTrue(identities.principal(ticket).isEmpty());
    call("ImportAccessKey", "UserName", "ann", "AccessKeyId", "app", "SecretAccessKey", "12345678");
    assertTrue(identities.accessKey("app").isPresent());
    assertTrue(identities.principal(ticket).isEmpty());
  }

  @Test
  void lastUseIsDeletedWithItsKey() {
    var id = key();
    identities.used(identities.accessKey(id).orElseThrow(), "s3");
    assertFalse(iam.directory().use(id).isPresent());
    uses.store().toCompletableFuture().join();
    assertEquals("s3", iam.directory().use(id).orElseThrow().service());
    call("DeleteAccessKey", "UserName", "ann", "AccessKeyId", id);
    uses.store().toCompletableFuture().join();
    assertTrue(iam.directory().use(id).isEmpty());
  }
}
