package coffer.kms.operation.grant;

import static coffer.kms.operation.grant.GrantRequests.allowing;
import static coffer.kms.operation.grant.GrantRequests.constrained;
import static coffer.kms.operation.grant.GrantRequests.exactly;
import static coffer.kms.operation.grant.GrantRequests.foreigner;
import static coffer.kms.operation.grant.GrantRequests.grant;
import static coffer.kms.operation.grant.GrantRequests.including;
import static coffer.kms.operation.grant.GrantRequests.listing;
import static coffer.kms.operation.grant.GrantRequests.retirable;
import static coffer.kms.operation.grant.GrantRequests.roleArn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import coffer.kms.grant.GrantConstraints;
import coffer.kms.key.KmsException.Code;
import coffer.kms.operation.KmsFixture;
import coffer.kms.ring.KeyRing.Write;
import coffer.leniency.BothModes;
import coffer.leniency.Leniency;
import coffer.leniency.Strictness;
import coffer.policy.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the operations that create, list and remove grants. */
final class GrantManagementTest {
  private static final String ALICE = "arn:aws:iam::000000000000:user/alice";
  private static final String BOB = "arn:aws:iam::000000000000:user/bob";

  private final KmsFixture kms = new KmsFixture();
  private final String key = kms.key();

  private String id(CreateGrant.Request request) {
    CreateGrant.Response made = kms.call(request);
    return made.grantId();
  }

  private ListGrants.Response list(ListGrants.Request request) {
    return kms.call(request);
  }

  @Test
  void aGrantIsListedAsItWasCreated() {
    var constraints = including(Map.of("a", "1"));
    var id = id(constrained(key, ALICE, constraints, "photos", "Encrypt", "Decrypt", "Encrypt"));
    var listed = list(listing(key)).grants().getFirst();
    assertEquals(
        new GrantListEntry(
            key,
            id,
            "photos",
            kms.clock.instant(),
            ALICE,
            null,
            null,
            null,
            "arn:aws:iam::000000000000:root",
            List.of("Encrypt", "Decrypt"),
            constraints),
        listed);
    assertEquals(64, id.length());
  }

  @Test
  void emptyConstraintIsNone() {
    var pairs = Map.of("a", "1");
    id(constrained(key, ALICE, new GrantConstraints(pairs, Map.of(), null), null, "Encrypt"));
    assertEquals(exactly(pairs), list(listing(key)).grants().getFirst().constraints());
  }

  @Test
  void aNameMakesRequestsIdempotent() {
    var request =
        constrained(key, ALICE, including(Map.of("a", "1")), "name", "Encrypt", "Decrypt");
    var id = id(request);
    assertEquals(id, id(request));
    assertEquals(
        id, id(constrained(key, ALICE, including(Map.of("a", "1")), "name", "Decrypt", "Encrypt")));
    var others = new HashSet<String>();
    others.add(
        id(constrained(key, ALICE, including(Map.of("a", "2")), "name", "Encrypt", "Decrypt")));
    others.add(
        id(constrained(key, ALICE, exactly(Map.of("a", "1")), "name", "Encrypt", "Decrypt")));
    others.add(id(constrained(key, ALICE, including(Map.of("a", "1")), "name", "Encrypt")));
    others.add(
        id(constrained(key, BOB, including(Map.of("a", "1")), "name", "Encrypt", "Decrypt")));
    others.add(
        id(constrained(key, ALICE, including(Map.of("a", "1")), "name2", "Encrypt", "Decrypt")));
    others.add(id);
    assertEquals(6, others.size());
    assertNotEquals(id(grant(key, ALICE, "Encrypt")), id(grant(key, ALICE, "Encrypt")));
  }

  @Test
  void grantThatOnlySeemsToExistIsCreated() {
    var request = constrained(key, ALICE, including(Map.of("a", "1")), "name", "Encrypt");
    var id = id(request);
    kms.ring.beforeNextWrite(() -> kms.call(new RevokeGrant.Request(key, id, null)));
    assertEquals(id, id(request));
    kms.ring.catchUp();
    assertEquals(1, list(listing(key)).grants().size());
  }

  @Test
  void listsArePagedAndFiltered() {
    for (int at = 0; at < 5; at++) {
      id(constrained(key, ALICE, including(Map.of("n", "" + at)), null, "Encrypt"));
    }
    var bobs = id(grant(key, BOB, "Encrypt"));
    id(grant(kms.key(), ALICE, "Encrypt"));
    for (var grantee : new String[] {ALICE, null}) {
      var found = new ArrayList<String>();
      @Nullable String marker = null;
      do {
        var page = list(new ListGrants.Request(key, 2, marker, null, grantee, null));
        page.grants().forEach(grant -> found.add(grant.grantId()));
        marker = page.nextMarker();
        assertEquals(marker != null, page.truncated());
      } while (marker != null);
      assertEquals(grantee == null ? 6 : 5, found.size());
      assertEquals(grantee != null, !found.contains(bobs));
    }
    assertEquals(
        1, list(new ListGrants.Request(key, null, null, bobs, null, null)).grants().size());
    assertEquals(
        0, list(new ListGrants.Request(key, null, null, bobs, ALICE, null)).grants().size());
    assertEquals(
        0, list(new ListGrants.Request(key, null, null, "unknown", null, null)).grants().size());
  }

  @Test
  void retirableGrantsOfAllKeysAreListed() {
    var other = kms.key();
    var expected =
        new HashSet<>(
            List.of(
                id(retirable(key, ALICE, BOB, "Encrypt")),
                id(retirable(key, ALICE, BOB, "Encrypt")),
                id(retirable(other, ALICE, BOB, "Encrypt"))));
    id(retirable(key, BOB, BOB + "2", "Encrypt"));
    id(grant(key, BOB, "Encrypt"));
    var found = new HashSet<String>();
    @Nullable String marker = null;
    do {
      ListGrants.Response page = kms.call(new ListRetirableGrants.Request(BOB, 1, marker));
      page.grants().forEach(grant -> found.add(grant.grantId()));
      marker = page.nextMarker();
    } while (marker != null);
    assertEquals(expected, found);
    kms.refused(
        Code.AccessDeniedException,
        Principal.root("111111111111"),
        new ListRetirableGrants.Request(BOB, null, null));
    kms.refused(
        Code.AccessDeniedException,
        KmsFixture.user("bob"),
        new ListRetirableGrants.Request(BOB, null, null));
  }

  @Test
  void whoMayRetireAGrant() {
    var carol = foreigner("carol");
    var other = "arn:aws:iam::111111111111:root";
    Stream.of(KmsFixture.ROOT, KmsFixture.user("bob"), KmsFixture.user("dave", "kms:RetireGrant"))
        .forEach(caller -> kms.call(caller, retirement(id(retirable(key, ALICE, BOB, "Encrypt")))));
    kms.call(KmsFixture.user("alice"), retirement(id(grant(key, ALICE, "Encrypt", "RetireGrant"))));
    kms.call(
        foreigner("dave", allowing("kms:RetireGrant")),
        retirement(id(retirable(key, ALICE, other, "Encrypt"))));
    for (var caller :
        List.of(KmsFixture.user("alice"), KmsFixture.user("dave", "kms:RevokeGrant"), carol)) {
      kms.refused(
          Code.AccessDeniedException,
          caller,
          retirement(id(retirable(key, ALICE, other, "Encrypt"))));
    }
  }

  private RetireGrant.Request retirement(String id) {
    return new RetireGrant.Request(null, key, id, null);
  }

  @Test
  void retirementOfAnUnknownGrantIsDenied() {
    kms.refused(Code.AccessDeniedException, retirement("unknown"));
    kms.ring.complete(false);
    kms.refused(Code.DependencyTimeoutException, retirement("unknown"));
  }

  @BothModes(Leniency.RETIREMENT_BY_KEY_ID)
  void retirementByKeyId(Strictness mode) {
    var id = id(grant(key, ALICE, "Encrypt"));
    var byKeyId = new RetireGrant.Request(null, kms.describe(key).keyId(), id, null);
    kms.strictness = mode;
    if (mode == Strictness.STRICT) {
      kms.refused(Code.NotFoundException, byKeyId);
      kms.call(retirement(id));
    } else {
      kms.call(byKeyId);
    }
    assertEquals(List.of(), list(listing(key)).grants());
  }

  @Test
  void dryRunsChangeNothing() {
    var id = id(grant(key, ALICE, "Encrypt"));
    kms.refused(Code.DryRunOperationException, new RevokeGrant.Request(key, id, true));
    kms.refused(Code.DryRunOperationException, new RetireGrant.Request(null, key, id, true));
    kms.refused(Code.NotFoundException, new RevokeGrant.Request(key, "unknown", true));
    assertEquals(1, list(listing(key)).grants().size());
  }

  @Test
  void keyStates() {
    var id = id(grant(key, ALICE, "Encrypt"));
    kms.disable(key);
    kms.refused(Code.DisabledException, grant(key, ALICE, "Encrypt"));
    kms.scheduleDeletion(key);
    kms.refused(Code.KMSInvalidStateException, grant(key, ALICE, "Encrypt"));
    assertEquals(1, list(listing(key)).grants().size());
    kms.call(new RevokeGrant.Request(key, id, null));
  }

  @Test
  void deletingAKeyRemovesItsGrants() {
    var kept = kms.key();
    id(grant(kept, ALICE, "Encrypt"));
    var rows =
        Stream.iterate(0, at -> at < 2500, at -> at + 1)
            .map(at -> new Write(row(key) + "%064x".formatted(at), 0, new byte[1]))
            .toList();
    kms.ring.write(rows);
    kms.scheduleDeletion(key);
    var deadlines = kms.service.deadlines();
    deadlines.deleteDue(kms.clock.instant()).toCompletableFuture().join();
    assertEquals(2501, kms.ring.scan("grant/").size());
    kms.clock.advance(Duration.ofDays(8));
    assertEquals(1, deadlines.deleteDue(kms.clock.instant()).toCompletableFuture().join());
    assertEquals(1, kms.ring.scan("grant/").size());
  }

  private static String row(String keyArn) {
    return "grant/000000000000/" + keyArn.substring(keyArn.indexOf('/') + 1) + "/";
  }

  @Test
  void theNumberOfGrantsIsLimited() {
    var rows = new ArrayList<Write>();
    for (int at = 0; at < 49_999; at++) {
      rows.add(new Write(row(key) + "%064x".formatted(at), 0, new byte[1]));
    }
    kms.ring.write(rows);
    var last = constrained(key, ALICE, null, "last", "Encrypt");
    var id = id(last);
    kms.refused(Code.LimitExceededException, grant(key, ALICE, "Encrypt"));
    assertEquals(id, id(last));
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvSource({
    "InvalidArnException, arn:aws:iam::000000000000:group/g, Encrypt",
    "InvalidArnException, alice, Encrypt",
    "InvalidArnException, 000000000000, Encrypt",
    "ValidationException, sth else, Encrypt",
    "ValidationException, '', Encrypt",
    "ValidationException, , Encrypt",
    "ValidationException, arn:aws:iam::000000000000:user/a, DECRYPT",
    "ValidationException, arn:aws:iam::000000000000:user/a, Sign",
    "ValidationException, arn:aws:iam::000000000000:user/a, CreateGrant"
  })
  void invalidRequests(Code code, @Nullable String grantee, String operation) {
    kms.refused(
        code,
        new CreateGrant.Request(
            key, grantee, null, null, null, List.of(operation), null, null, null, null));
  }

  @Test
  void invalidConstraints() {
    var context = Map.of("a", "1");
    var nine = new HashMap<String, String>();
    for (int at = 0; at < 9; at++) {
      nine.put("" + at, "");
    }
    for (var constraints :
        List.of(
            new GrantConstraints(context, context, null),
            including(nine),
            including(Map.of("a", "b".repeat(384))),
            new GrantConstraints(null, null, "table"))) {
      kms.refused(Code.ValidationException, constrained(key, ALICE, constraints, null, "Encrypt"));
    }
    id(constrained(key, ALICE, including(Map.of("a", "b".repeat(383))), null, "Encrypt"));
    var signing = kms.key("RSA_2048", "SIGN_VERIFY", null);
    id(grant(signing, ALICE, "Sign", "GetPublicKey"));
    kms.refused(
        Code.ValidationException, constrained(signing, ALICE, including(context), null, "Sign"));
    kms.refused(Code.ValidationException, grant(signing, ALICE, "Encrypt"));
  }

  @Test
  void servicePrincipalsNeedASource() {
    var service = "dynamodb.amazonaws.com";
    var source = new GrantConstraints(null, null, "arn:aws:dynamodb:us-east-1:1:table/t");
    kms.refused(Code.ValidationException, toService(service, null, source));
    kms.refused(Code.ValidationException, toService(service, service, null));
    id(toService(service, service, source));
    var listed = list(listing(key)).grants().getFirst();
    assertNull(listed.granteePrincipal());
    assertEquals(service, listed.granteeServicePrincipal());
    assertEquals(service, listed.retiringServicePrincipal());
    assertEquals(source, listed.constraints());
    id(grant(key, service, "Encrypt"));
    id(grant(key, roleArn("service-role/a"), "Encrypt"));
  }

  private CreateGrant.Request toService(
      String service, @Nullable String retiring, @Nullable GrantConstraints constraints) {
    return new CreateGrant.Request(
        key, null, service, null, retiring, List.of("Encrypt"), constraints, null, null, null);
  }
}
