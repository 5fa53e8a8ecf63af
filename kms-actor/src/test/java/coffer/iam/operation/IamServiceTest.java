package coffer.iam.operation;

import static coffer.iam.operation.IamFixture.structure;
import static coffer.iam.operation.IamFixture.text;
import static coffer.iam.operation.IamFixture.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.policy.AccessRequest;
import coffer.policy.Decision;
import coffer.policy.IdentityPolicies;
import coffer.policy.Principal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class IamServiceTest {
  private static final String READ =
      "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"s3:GetObject\", \"Resource\": \"*\"}}";
  private static final String WRITE = READ.replace("GetObject", "PutObject");

  private final IamFixture fixture = new IamFixture();

  private static Decision decision(Principal principal, String action) {
    return IdentityPolicies.decide(
        new AccessRequest(principal, action, "arn:aws:s3:::b/k", Map.of()));
  }

  @Test
  void userHasOwnAndGroupPolicies() {
    fixture.call("CreateUser", "UserName", "Ann");
    fixture.call("CreateGroup", "GroupName", "Staff");
    fixture.call("AddUserToGroup", "GroupName", "staff", "UserName", "ann");
    assertEquals(Decision.NO_MATCH, decision(fixture.user("ann"), "s3:GetObject"));
    var arn = fixture.policy("write", WRITE);
    fixture.call("AttachGroupPolicy", "GroupName", "Staff", "PolicyArn", arn);
    fixture.call("PutUserPolicy", "UserName", "Ann", "PolicyName", "r", "PolicyDocument", READ);
    assertEquals(Decision.ALLOW, decision(fixture.user("ann"), "s3:GetObject"));
    assertEquals(Decision.ALLOW, decision(fixture.user("ann"), "s3:PutObject"));
    fixture.call("PutUserPermissionsBoundary", "UserName", "Ann", "PermissionsBoundary", arn);
    assertEquals(Decision.NO_MATCH, decision(fixture.user("ann"), "s3:GetObject"));
    assertEquals(Decision.ALLOW, decision(fixture.user("ann"), "s3:PutObject"));
  }

  @Test
  void secretIsStoredEncryptedAndReturnedOnce() {
    fixture.call("CreateUser", "UserName", "ann");
    var made = structure(fixture.call("CreateAccessKey", "UserName", "ann"), "AccessKey");
    var id = text(made, "AccessKeyId");
    var secret = text(made, "SecretAccessKey");
    assertEquals(40, secret.length());
    assertFalse(made.toString().contains(secret));
    var row = fixture.ring.read("iam-key/" + id).orElseThrow();
    assertFalse(new String(row.value(), StandardCharsets.UTF_8).contains(secret));
    assertEquals(
        secret,
        fixture
            .iam
            .secret(fixture.iam.directory().accessKey(id).orElseThrow().value())
            .orElseThrow());
    var listed = value(fixture.call("ListAccessKeys", "UserName", "ann"), "AccessKeyMetadata");
    assertFalse(((Fields) ((List<?>) listed).getFirst()).values().containsKey("SecretAccessKey"));
  }

  /** The other operation comes between the decision and the write. */
  @Test
  void deletedPolicyIsNotAttached() {
    fixture.call("CreateUser", "UserName", "ann");
    var arn = fixture.policy("p", READ);
    fixture.ring.beforeNextWrite(() -> fixture.call("DeletePolicy", "PolicyArn", arn));
    assertEquals(
        Code.NoSuchEntity,
        fixture.refused("AttachUserPolicy", "UserName", "ann", "PolicyArn", arn));
    assertTrue(fixture.user("ann").policies().isEmpty());
  }

  @Test
  void policyThatOnlySeemsAttachedIsAttached() {
    fixture.call("CreateUser", "UserName", "ann");
    var arn = fixture.policy("p", READ);
    fixture.call("AttachUserPolicy", "UserName", "ann", "PolicyArn", arn);
    fixture.ring.beforeNextWrite(
        () -> fixture.call("DetachUserPolicy", "UserName", "ann", "PolicyArn", arn));
    fixture.call("AttachUserPolicy", "UserName", "ann", "PolicyArn", arn);
    fixture.ring.catchUp();
    assertEquals(Decision.ALLOW, decision(fixture.user("ann"), "s3:GetObject"));
  }

  @Test
  void groupWithNewMemberIsNotDeleted() {
    fixture.call("CreateUser", "UserName", "ann");
    fixture.call("CreateGroup", "GroupName", "g");
    fixture.ring.beforeNextWrite(
        () -> fixture.call("AddUserToGroup", "GroupName", "g", "UserName", "ann"));
    assertEquals(Code.DeleteConflict, fixture.refused("DeleteGroup", "GroupName", "g"));
  }

  @Test
  void concurrentCreationsOfOneNameConflict() {
    fixture.ring.beforeNextWrite(() -> fixture.call("CreateUser", "UserName", "ann"));
    assertEquals(Code.EntityAlreadyExists, fixture.refused("CreateUser", "UserName", "ANN"));
  }

  @Test
  void configuredUsersAreReadOnly() {
    assertEquals(Code.EntityAlreadyExists, fixture.refused("CreateUser", "UserName", "Fixed"));
    var shown = structure(fixture.call("GetUser", "UserName", "fixed"), "User");
    assertEquals("AIDAfixed", text(shown, "UserId"));
    for (var change : List.of("DeleteUser", "CreateAccessKey")) {
      assertEquals(Code.UnmodifiableEntity, fixture.refused(change, "UserName", "fixed"));
    }
    var refused =
        assertThrows(
            IamException.class,
            () -> fixture.call("UpdateUser", "UserName", "fixed", "NewPath", "/x/"));
    assertTrue(String.valueOf(refused.getMessage()).contains("configuration file"));
  }

  /** Only some operations are about the caller when no user is named; others must not be. */
  @Test
  void onlySomeOperationsDefaultToCaller() {
    var shown = structure(fixture.call("GetUser"), "User");
    assertEquals("arn:aws:iam::000000000000:root", text(shown, "Arn"));
    fixture.call("CreateUser", "UserName", "ann");
    fixture.call(
        "AttachUserPolicy",
        "UserName",
        "ann",
        "PolicyArn",
        "arn:aws:iam::aws:policy/AdministratorAccess");
    var ann = fixture.user("ann");
    shown = structure(fixture.call(ann, "GetUser"), "User");
    assertEquals("ann", text(shown, "UserName"));
    fixture.call(ann, "CreateAccessKey");
    assertEquals(Code.ValidationError, fixture.refused("CreateAccessKey"));
    assertEquals(Code.ValidationError, fixture.refused(ann, "DeleteUser"));
    assertEquals(Code.ValidationError, fixture.refused(ann, "UpdateUser", "NewPath", "/x/"));
  }

  @Test
  void callersNeedTheActionOnTheResource() {
    fixture.call("CreateUser", "UserName", "ann", "Path", "/staff/");
    fixture.call("CreateUser", "UserName", "admin");
    var onlyStaff =
        "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"iam:*\", \"Resource\":"
            + " \"arn:aws:iam::000000000000:user/staff/*\"}}";
    fixture.call(
        "PutUserPolicy", "UserName", "admin", "PolicyName", "p", "PolicyDocument", onlyStaff);
    var admin = fixture.user("admin");
    fixture.call(admin, "GetUser", "UserName", "ann");
    fixture.call(admin, "CreateUser", "UserName", "bob", "Path", "/staff/");
    assertEquals(Code.AccessDenied, fixture.refused(admin, "CreateUser", "UserName", "carl"));
    assertEquals(Code.AccessDenied, fixture.refused(admin, "GetUser"));
    assertEquals(Code.AccessDenied, fixture.refused(admin, "GetUser", "UserName", "unknown"));
  }

  @Test
  void statementIdsAreUnique() {
    fixture.call("CreateUser", "UserName", "ann");
    var statement = "{\"Sid\":\"a\",\"Effect\":\"Allow\",\"Action\":\"s3:*\",\"Resource\":\"*\"}";
    var once = "{\"Statement\":[" + statement + "]}";
    var twice = "{\"Statement\":[" + statement + "," + statement + "]}";
    fixture.call("PutUserPolicy", "UserName", "ann", "PolicyName", "p", "PolicyDocument", once);
    assertEquals(
        Code.MalformedPolicyDocument,
        fixture.refused(
            "PutUserPolicy", "UserName", "ann", "PolicyName", "p", "PolicyDocument", twice));
  }

  /** The thumbprint is that of AWS's examples. */
  @Test
  void thumbprintsMayHaveAnyLetters() {
    fixture.call(
        "CreateOpenIDConnectProvider",
        "Url",
        "https://idp.example.com",
        "ThumbprintList.member.1",
        "3768084dfb3d2b68b7897bf5f565da8efEXAMPLE");
  }

  @Test
  void providerOnAnotherMachineNeedsHttps() {
    assertEquals(
        Code.ValidationError,
        fixture.refused("CreateOpenIDConnectProvider", "Url", "http://idp.example.com"));
    fixture.call("CreateOpenIDConnectProvider", "Url", "http://127.0.0.1:8080");
  }

  @Test
  void startingNodeAnswersServiceUnavailable() {
    fixture.ring.complete(false);
    assertEquals(Code.ServiceUnavailable, fixture.refused("GetUser", "UserName", "ann"));
  }
}
