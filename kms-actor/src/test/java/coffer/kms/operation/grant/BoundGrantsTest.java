package coffer.kms.operation.grant;

import static coffer.iam.operation.IamFixture.arn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.iam.operation.IamFixture;
import coffer.kms.key.KmsException;
import coffer.kms.operation.KmsFixture;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class BoundGrantsTest {
  private static final String BOB = arn("user/bob");

  private final KmsFixture kms = new KmsFixture();
  private final IamFixture iam = new IamFixture(kms.ring);
  private final String key = kms.key();

  private String grantToBob() {
    CreateGrant.Response made =
        kms.call(
            new CreateGrant.Request(
                key, BOB, null, BOB, null, List.of("DescribeKey"), null, null, "one", null));
    return made.grantId();
  }

  private List<GrantListEntry> grantsOf(@Nullable String grantee) {
    ListGrants.Response found =
        kms.call(new ListGrants.Request(key, null, null, null, grantee, null));
    return found.grants();
  }

  private List<GrantListEntry> retirableBy(String principal) {
    ListGrants.Response found = kms.call(new ListRetirableGrants.Request(principal, null, null));
    return found.grants();
  }

  private RetireGrant.Request retirement(String id) {
    return new RetireGrant.Request(null, key, id, null);
  }

  @Test
  void newUserOfAnOldNameInheritsNoGrant() {
    var first = iam.createUser("bob");
    var id = grantToBob();
    iam.recreateUser("bob");
    var bob = iam.user("bob");
    var describe = KmsFixture.description(key);
    kms.refused(KmsException.Code.AccessDeniedException, bob, describe);
    kms.refused(KmsException.Code.AccessDeniedException, bob, retirement(id));
    assertEquals(first, grantsOf(null).getFirst().granteePrincipal());
    assertEquals(List.of(), grantsOf(BOB));
    assertEquals(List.of(), retirableBy(BOB));
    var own = grantToBob();
    kms.call(bob, describe);
    assertEquals(
        List.of(BOB), grantsOf(BOB).stream().map(GrantListEntry::granteePrincipal).toList());
    kms.call(bob, retirement(own));
  }

  @Test
  void grantFollowsARenamedUser() {
    iam.createUser("bob");
    var id = grantToBob();
    iam.call("UpdateUser", "UserName", "bob", "NewUserName", "rob");
    var rob = arn("user/rob");
    kms.call(iam.user("rob"), KmsFixture.description(key));
    assertEquals(rob, grantsOf(rob).getFirst().granteePrincipal());
    assertEquals(rob, retirableBy(rob).getFirst().retiringPrincipal());
    kms.call(iam.user("rob"), retirement(id));
    assertEquals(List.of(), grantsOf(null));
  }

  @Test
  void accountAboveItsMemoryQuotaGetsNoGrant() {
    iam.createUser("bob");
    kms.ring.bytesMax(2);
    assertEquals(
        KmsException.Code.LimitExceededException,
        assertThrows(KmsException.class, this::grantToBob).code());
    assertEquals(List.of(), grantsOf(null));
  }
}
