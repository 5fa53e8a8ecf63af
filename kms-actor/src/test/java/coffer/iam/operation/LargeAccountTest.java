package coffer.iam.operation;

import static coffer.iam.operation.IamFixture.ACCOUNT;
import static coffer.iam.operation.IamFixture.document;
import static coffer.iam.operation.IamFixture.structure;
import static coffer.iam.operation.IamFixture.structures;
import static coffer.iam.operation.IamFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.iam.IamException.Code;
import coffer.iam.record.Identity;
import coffer.kms.ring.KeyRing.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The work and the memory of IAM in an account that holds much. */
final class LargeAccountTest {
  private static final String ALL = document("{'Effect':'Allow','Action':'*','Resource':'*'}");
  private static final String BLANKS = ALL + " ".repeat(30_000);
  private static final String TRUST =
      document(
          "{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'" + ACCOUNT + "'}}");

  private final IamFixture iam = new IamFixture();

  /** The names on all pages of a list, by page. */
  private List<List<String>> pages(
      String operation, String list, String name, String... parameters) {
    var pages = new ArrayList<List<String>>();
    var next = new ArrayList<>(List.of(parameters));
    while (true) {
      var page = iam.call(operation, next.toArray(String[]::new));
      pages.add(structures(page, list).stream().map(item -> text(item, name)).toList());
      if (text(page, "IsTruncated").equals("false")) {
        return pages;
      }
      next.addAll(List.of("Marker", text(page, "Marker")));
    }
  }

  @Test
  void noOperationReadsTheRowsBeyondItsPage() {
    for (var kind : List.of("user", "group", "role", "policy")) {
      iam.ring.write(List.of(new Write("iam/" + ACCOUNT + "/" + kind + "/zz", 0, new byte[] {9})));
    }
    var policy = iam.policy("p", ALL);
    iam.policy("q", ALL);
    for (var name : List.of("a", "b")) {
      iam.createUser(name);
      iam.call("CreateGroup", "GroupName", name);
      iam.call("CreateRole", "RoleName", name, "AssumeRolePolicyDocument", TRUST);
    }
    iam.call("AddUserToGroup", "GroupName", "A", "UserName", "b");
    iam.call("AttachRolePolicy", "RoleName", "a", "PolicyArn", policy);
    iam.call("PutUserPermissionsBoundary", "UserName", "a", "PermissionsBoundary", policy);
    for (var list : List.of("Users", "Groups", "Roles")) {
      assertEquals(1, structures(iam.call("List" + list, "MaxItems", "1"), list).size());
      assertThrows(IllegalStateException.class, () -> iam.call("List" + list));
    }
    assertEquals(List.of(List.of("b")), pages("GetGroup", "Users", "UserName", "GroupName", "a"));
    assertEquals(
        List.of(List.of("a")),
        pages("ListEntitiesForPolicy", "PolicyRoles", "RoleName", "PolicyArn", policy));
    var shown = structure(iam.call("GetPolicy", "PolicyArn", policy), "Policy");
    assertEquals("1", text(shown, "AttachmentCount"));
    assertEquals("1", text(shown, "PermissionsBoundaryUsageCount"));
    assertEquals(Code.DeleteConflict, iam.refused("DeletePolicy", "PolicyArn", policy));
    assertEquals(Code.DeleteConflict, iam.refused("DeleteGroup", "GroupName", "a"));
    assertTrue(text(iam.call("GetAccountSummary"), "SummaryMap").contains("Users=4,"));
  }

  @Test
  void pagesRunThroughStoredAndBuiltInItems() {
    List.of("a", "G", "z").forEach(iam::createUser);
    assertEquals(
        List.of(List.of("a", "fixed"), List.of("G", "z")),
        pages("ListUsers", "Users", "UserName", "MaxItems", "2"));
    iam.policy("b", ALL);
    iam.call("CreatePolicy", "PolicyName", "z", "Path", "/a/", "PolicyDocument", ALL);
    var single = pages("ListPolicies", "Policies", "PolicyName", "MaxItems", "1");
    assertEquals(List.of(List.of("z"), List.of("b")), single.subList(0, 2));
    assertEquals(
        pages("ListPolicies", "Policies", "PolicyName"),
        List.of(single.stream().map(List::getFirst).toList()));
  }

  @Test
  void aPageEndsWhenItIsLong() {
    IntStream.range(0, 20).forEach(number -> iam.policy("p" + number, BLANKS));
    var pages =
        pages(
            "GetAccountAuthorizationDetails",
            "Policies",
            "PolicyName",
            "Filter.member.1",
            "LocalManagedPolicy");
    assertEquals(List.of(12, 8), pages.stream().map(List::size).toList());
  }

  @Test
  void aPageEndsWhenItHasExaminedMany() {
    var table = iam.iam.directory().identityTable();
    for (int number = 0; number <= Pages.EXAMINED_MAX; number++) {
      var name = "g" + (10_000 + number);
      var path = number == Pages.EXAMINED_MAX ? "/last/" : "/";
      var group =
          new Identity(
              Identity.Kind.GROUP,
              ACCOUNT,
              name,
              path,
              name,
              0,
              Identity.Grants.NONE,
              Map.of(),
              List.of(),
              List.of(),
              null);
      iam.ring.write(List.of(table.creation(group)));
    }
    assertEquals(
        List.of(List.of(), List.of("g15000")),
        pages("ListGroups", "Groups", "GroupName", "PathPrefix", "/last/"));
  }

  @Test
  void whiteSpaceOfInlinePoliciesIsLimited() {
    iam.createUser("ann");
    for (var name : List.of("a", "b", "c", "d")) {
      iam.call("PutUserPolicy", "UserName", "ann", "PolicyName", name, "PolicyDocument", BLANKS);
    }
    assertEquals(
        Code.LimitExceeded,
        iam.refused(
            "PutUserPolicy", "UserName", "ann", "PolicyName", "e", "PolicyDocument", BLANKS));
  }

  @Test
  void anAccountAboveItsQuotaCanOnlyChangeWhatItHas() {
    iam.createUser("ann");
    var key =
        text(structure(iam.call("CreateAccessKey", "UserName", "ann"), "AccessKey"), "AccessKeyId");
    iam.call("PutUserPolicy", "UserName", "ann", "PolicyName", "p", "PolicyDocument", BLANKS);
    var policy = iam.policy("p", BLANKS);
    iam.call("CreateRole", "RoleName", "r", "AssumeRolePolicyDocument", TRUST);
    assertTrue(iam.ring.contents().bytes(ACCOUNT) > 60_000);
    iam.ring.bytesMax(2);
    for (var call :
        List.of(
            List.of("CreateUser", "UserName", "bob"),
            List.of("CreateGroup", "GroupName", "g"),
            List.of("CreateRole", "RoleName", "s", "AssumeRolePolicyDocument", TRUST),
            List.of("CreatePolicy", "PolicyName", "q", "PolicyDocument", ALL))) {
      var parameters = call.subList(1, call.size()).toArray(String[]::new);
      assertEquals(Code.LimitExceeded, iam.refused(call.getFirst(), parameters), call.getFirst());
    }
    iam.call("PutRolePolicy", "RoleName", "r", "PolicyName", "revoke", "PolicyDocument", ALL);
    iam.call("DeleteRolePolicy", "RoleName", "r", "PolicyName", "revoke");
    iam.call("AttachUserPolicy", "UserName", "ann", "PolicyArn", policy);
    iam.call("DetachUserPolicy", "UserName", "ann", "PolicyArn", policy);
    iam.call("CreatePolicyVersion", "PolicyArn", policy, "PolicyDocument", ALL);
    iam.call("DeletePolicyVersion", "PolicyArn", policy, "VersionId", "v2");
    iam.call("PutUserPolicy", "UserName", "ann", "PolicyName", "p", "PolicyDocument", ALL);
    iam.call("UpdateAccessKey", "UserName", "ann", "AccessKeyId", key, "Status", "Inactive");
    iam.call("DeleteAccessKey", "UserName", "ann", "AccessKeyId", key);
    iam.call("DeleteUserPolicy", "UserName", "ann", "PolicyName", "p");
    iam.call("DeleteUser", "UserName", "ann");
    iam.call("DeleteRole", "RoleName", "r");
    iam.call("DeletePolicy", "PolicyArn", policy);
    long history = iam.ring.contents().bytes(ACCOUNT);
    assertTrue(history > 0 && history < 2000, history + " bytes remain");
  }
}
