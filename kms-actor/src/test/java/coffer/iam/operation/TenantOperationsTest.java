package coffer.iam.operation;

import static coffer.iam.operation.IamFixture.ACCOUNT;
import static coffer.iam.operation.IamFixture.document;
import static coffer.iam.operation.IamFixture.structure;
import static coffer.iam.operation.IamFixture.structures;
import static coffer.iam.operation.IamFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.directory.AccountHost;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.record.AccountQuota;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.MemoryKeyRing;
import coffer.policy.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator's management of accounts. */
final class TenantOperationsTest {
  private static final String OF_FILE = "111111111111";

  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final Host host = new Host();
  private final AccountDirectory accounts =
      new AccountDirectory(ring, ACCOUNT, Set.of(ACCOUNT, OF_FILE), host);
  private final IamFixture fixture = new IamFixture(ring, accounts);
  private final String acme = create("acme");

  private static final class Host implements AccountHost {

    CompletionStage<Void> exactness = CompletableFuture.completedStage(null);
    CompletionStage<Optional<String>> property = CompletableFuture.completedStage(Optional.empty());

    @Override
    public CompletionStage<Void> requireExactQuota(String account) {
      return exactness;
    }

    @Override
    public CompletionStage<Optional<String>> anyProperty(String account) {
      return property;
    }
  }

  private static <T> CompletionStage<T> unavailable() {
    return CompletableFuture.failedStage(new IamException(Code.ServiceUnavailable, "down"));
  }

  private String create(String name) {
    var made = fixture.call("CreateAccount", "AccountName", name);
    return text(structure(made, "Account"), "AccountId");
  }

  private Code refusedDeletion(String account) {
    return fixture.refused("DeleteAccount", "AccountId", account);
  }

  @Test
  void accountsOfFileAndApiAreListed() {
    var listed = structures(fixture.call("ListAccounts"), "Accounts");
    assertEquals(
        List.of(ACCOUNT + " Operator", OF_FILE + " Configuration", acme + " API").stream()
            .sorted()
            .toList(),
        listed.stream().map(one -> text(one, "AccountId") + " " + text(one, "Origin")).toList());
    assertEquals(Code.EntityAlreadyExists, fixture.refused("CreateAccount", "AccountName", "acme"));
    assertEquals(Code.ValidationError, fixture.refused("CreateAccount", "AccountName", OF_FILE));
    assertEquals(Code.NoSuchEntity, fixture.refused("GetAccount", "AccountId", "other"));
  }

  @Test
  void noTenantAndNoAdministratorOfIdentitiesManagesAccounts() {
    fixture.createUser("ann");
    for (var name : List.of("IAMFullAccess", "PowerUserAccess")) {
      fixture.call(
          "AttachUserPolicy", "UserName", "ann", "PolicyArn", "arn:aws:iam::aws:policy/" + name);
    }
    for (var operation : fixture.iam.operations()) {
      if (operation.area() == Area.TENANTS || operation.area() == Area.KEYS) {
        for (var caller : List.of(Principal.root(acme), fixture.user("ann"))) {
          assertEquals(
              Code.AccessDenied,
              fixture.refused(caller, operation.name(), "AccountId", acme),
              operation.name());
        }
      }
    }
  }

  @Test
  void permissionCanNameOneAccount() {
    fixture.createUser("ann");
    var allow =
        "{'Effect':'Allow','Action':'organizations:SuspendAccount',"
            + "'Resource':'arn:aws:organizations::%s:account/%s'}".formatted(ACCOUNT, acme);
    fixture.call(
        "PutUserPolicy", "UserName", "ann", "PolicyName", "p", "PolicyDocument", document(allow));
    var ann = fixture.user("ann");
    fixture.call(ann, "SuspendAccount", "AccountId", "acme");
    assertFalse(accounts.known().isActive(acme));
    assertEquals(Code.AccessDenied, fixture.refused(ann, "SuspendAccount", "AccountId", OF_FILE));
  }

  @Test
  void accountsOfTheFileCanBeSuspendedButNotDeleted() {
    fixture.call("SuspendAccount", "AccountId", OF_FILE);
    assertFalse(accounts.known().isActive(OF_FILE));
    assertEquals(Code.UnmodifiableEntity, refusedDeletion(OF_FILE));
    assertEquals(
        Code.UnmodifiableEntity, fixture.refused("ReplaceAccountRootKey", "AccountId", OF_FILE));
    fixture.call("ResumeAccount", "AccountId", OF_FILE);
    assertEquals(Map.of(), accounts.known().restricted());
    assertEquals(Code.UnmodifiableEntity, fixture.refused("SuspendAccount", "AccountId", ACCOUNT));
  }

  @Test
  void numberThatIsLeftOutStays() {
    fixture.call("UpdateAccountQuota", "AccountId", acme, "Bytes", "10", "Objects", "0");
    fixture.call("UpdateAccountQuota", "AccountId", acme, "Bytes", "none");
    var known = accounts.known();
    assertEquals(Map.of(acme, new AccountQuota(null, 0L)), known.quotas());
    fixture.createUser("ann");
    assertSame(known, accounts.known());
  }

  @Test
  void quotaThatTheStoreCannotEnforceCanOnlyBeRemoved() {
    fixture.call("UpdateAccountQuota", "AccountId", acme, "Bytes", "10");
    host.exactness = unavailable();
    assertEquals(
        Code.ServiceUnavailable,
        fixture.refused("UpdateAccountQuota", "AccountId", acme, "Objects", "5"));
    fixture.call("UpdateAccountQuota", "AccountId", acme, "Bytes", "none");
    assertEquals(Map.of(), accounts.known().quotas());
  }

  @ParameterizedTest
  @CsvSource({
    "UpdateAccountQuota, Bytes, -1",
    "UpdateAccountQuota, Bytes, 1GiB",
    "UpdateAccountQuota, Objects, 99999999999999999999",
    "UpdateAccountQuota, Size, 1",
    "UpdateAccountLimit, RequestsPerSecond, 0",
    "UpdateAccountLimit, BytesPerSecond, 65535"
  })
  void invalidNumberIsRefused(String operation, String name, String value) {
    assertEquals(Code.ValidationError, fixture.refused(operation, "AccountId", acme, name, value));
  }

  @Test
  void limitOfADeletedUserCanBeRemoved() {
    var root = Principal.root(acme);
    fixture.call(root, "CreateUser", "UserName", "Bob");
    fixture.call(
        "UpdateAccountLimit", "AccountId", acme, "UserName", "bob", "RequestsPerSecond", "5");
    assertEquals(Set.of(acme), accounts.known().restricted().keySet());
    fixture.call(root, "DeleteUser", "UserName", "Bob");
    fixture.call(
        "UpdateAccountLimit", "AccountId", acme, "UserName", "BOB", "RequestsPerSecond", "none");
    assertEquals(Set.of(), accounts.known().restricted().keySet());
  }

  @Test
  void deletionNeedsASuspendedAccountThatCertainlyOwnsNothing() {
    assertEquals(Code.DeleteConflict, refusedDeletion(acme));
    fixture.call("SuspendAccount", "AccountId", acme);
    host.property = CompletableFuture.completedStage(Optional.of("the bucket b"));
    assertEquals(Code.DeleteConflict, refusedDeletion(acme));
    host.property = unavailable();
    assertEquals(Code.ServiceUnavailable, refusedDeletion(acme));
    assertTrue(accounts.known().ids().contains(acme));
  }

  @Test
  void deletionTakesAllIdentitiesAndFreesTheNameButNotTheId() {
    fixture.createUser("kept");
    fixture.call("CreateAccessKey", "UserName", "kept");
    var others = rows().stream().filter(row -> row.startsWith("iam/")).toList();
    for (int user = 0; user < 450; user++) {
      fixture.call(Principal.root(acme), "CreateUser", "UserName", "u" + user);
      fixture.call(Principal.root(acme), "CreateAccessKey", "UserName", "u" + user);
    }
    fixture.call("SuspendAccount", "AccountId", "acme");
    fixture.call("DeleteAccount", "AccountId", "acme");

    assertEquals(others, rows().stream().filter(row -> row.startsWith("iam/")).toList());
    assertEquals(1, ring.scan("iam-key/").size());
    assertEquals(Code.NoSuchEntity, refusedDeletion(acme));
    assertEquals(Code.NoSuchEntity, fixture.refused("ResumeAccount", "AccountId", acme));
    assertFalse(accounts.known().isActive(acme));
    assertNotEquals(acme, create("acme"));
    var withFile = new AccountDirectory(ring, ACCOUNT, Set.of(acme), host);
    assertTrue(withFile.known().isActive(acme) && withFile.existing(acme).isPresent());
  }

  @Test
  void interruptedDeletionCanBeRepeated() {
    fixture.call(Principal.root(acme), "CreateUser", "UserName", "left");
    var stored = accounts.find(acme).orElseThrow();
    ring.write(List.of(accounts.change(stored, stored.value().deleted())))
        .toCompletableFuture()
        .join();
    fixture.call("DeleteAccount", "AccountId", acme);
    assertEquals(List.of(), rows().stream().filter(row -> row.startsWith("iam")).toList());
  }

  private List<String> rows() {
    return ring.scan("").stream().map(KeyRing.Row::id).toList();
  }
}
