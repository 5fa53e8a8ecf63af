package coffer.node.importer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.s3.access.UserPolicies;
import coffer.policy.AccessRequest;
import coffer.policy.Decision;
import coffer.policy.IdentityPolicies;
import coffer.policy.PolicyDocument;
import coffer.policy.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MinioPolicyTest {
  private static final String ACCOUNT = "000000000000";
  private static final String ARN = "arn:aws:s3:::";
  private static final String READ =
      "{'Effect':'Allow','Principal':{'AWS':['*']},'Action':['s3:GetObject'],'Resource':['@b/*']}";

  /** Single quotes stand for double ones, and {@code @} for the start of an ARN. */
  private static String policy(String statements) {
    return ("{'Version':'2012-10-17','Statement':[" + statements + "]}")
        .replace('\'', '"')
        .replace("@", ARN);
  }

  private static Decision decide(
      List<String> documents,
      Principal caller,
      String action,
      String resource,
      Map<String, List<String>> keys) {
    return IdentityPolicies.decide(
        documents.stream().map(PolicyDocument::parse).toList(),
        new AccessRequest(caller, action, ARN + resource, keys));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Allow | 'Action':'s3:*','Resource':'@*' | s3:PutBucketPolicy b | ALLOW
          Allow | 'Action':'s3:*','Resource':'@*' | s3:ListAllMyBuckets * | ALLOW
          Allow | 'Action':'s3:*','Resource':'@*' | s3:PutBucketQuota b | NO_MATCH
          Allow | 'Action':'s3:Put*','Resource':'@*' | s3:PutBucketQuota b | NO_MATCH
          Allow | 'Action':'s3:*','Resource':'@*' | s3:ImportObject b/k | NO_MATCH
          Allow | 'Action':'*','Resource':'*' | iam:CreateUser * | NO_MATCH
          Allow | 'Action':'kms:*' | kms:ScheduleKeyDeletion * | NO_MATCH
          Allow | 'NotAction':'s3:DeleteObject','Resource':'*' | iam:CreateUser * | NO_MATCH
          Allow | 'NotAction':'s3:DeleteObject','Resource':'*' | s3:DeleteObjectVersion b/k | NO_MATCH
          Allow | 'NotAction':'s3:DeleteObject','Resource':'*' | s3:PutObject b/k | ALLOW
          Deny | 'NotAction':'s3:GetObject','Resource':'*' | s3:PutObject b/k | DENY
          Deny | 'NotAction':'s3:GetObject','Resource':'*' | s3:GetObjectVersion b/k | NO_MATCH
          Allow | 'Action':'s3:GetObject','Resource':'@b/*' | s3:GetObjectVersion b/k | ALLOW
          Deny | 'Action':'s3:GetObject','Resource':'@b/*' | s3:GetObjectVersion b/k | DENY
          Deny | 'Action':'s3:DeleteObject','Resource':'@b/*' | s3:DeleteObjectVersion b/k | DENY
          Deny | 'Action':'s3:DeleteObjectVersion','Resource':'@b/*' | s3:DeleteObject b/k | NO_MATCH
          Allow | 'Action':'s3:*','Resource':'@b/*' | s3:ListBucket b | ALLOW
          Allow | 'Action':'s3:*','Resource':'@b/*' | s3:ListAllMyBuckets * | NO_MATCH
          Allow | 'Action':'s3:*','Resource':'@b/p/*' | s3:ListBucket b | NO_MATCH
          Allow | 'Action':'s3:*','Resource':'@*-logs/*' | s3:GetObject b/a-logs | NO_MATCH
          Allow | 'Action':'s3:*','Resource':'@*-logs' | s3:DeleteBucket a-logs | NO_MATCH
          Deny | 'Action':'s3:DeleteBucket','Resource':'@b/*' | s3:DeleteBucket b | DENY
          Deny | 'Action':'s3:*','Resource':'@b/*' | s3:ListBucket b | DENY
          Allow | 'Action':'s3:*','NotResource':'@b/*' | s3:DeleteBucket b | NO_MATCH
          Allow | 'Action':'s3:*','NotResource':'@b/p/*' | s3:ListBucket b | ALLOW
          Deny | 'Action':'s3:*','NotResource':'@b' | s3:GetObject b/k | DENY
          Allow | 'Action':'s3:GetObject','Resource':'@b/${aws:userid}/*' | s3:GetObject b/ann/k aws:username=ann | ALLOW
          Allow | 'Action':'s3:*','Resource':'@*','Condition':{'StringLike':{'s3:prefix':'p*'}} | s3:GetObject b/p | NO_MATCH
          Allow | 'Action':'s3:*','Resource':'@*','Condition':{'StringLike':{'s3:prefix':'p*'}} | s3:ListBucket b s3:prefix=p | ALLOW
          Deny | 'Action':'s3:Get*','Resource':'@*','Condition':{'StringNotEquals':{'s3:versionid':'1'}} | s3:GetObject b/k | DENY
          Deny | 'Action':'s3:Get*','Resource':'@*','Condition':{'StringNotEquals':{'s3:versionid':'1'}} | s3:GetObjectVersion b/k s3:versionid=1 | NO_MATCH
          Deny | 'Action':'s3:PutObject','Resource':'@*','Condition':{'Bool':{'aws:SecureTransport':[false]}} | s3:PutObject b/k aws:securetransport=false | DENY
          """)
  void identityPolicyDecidesAsInMinio(
      String effect, String statement, String request, Decision expected) {
    var translation =
        MinioPolicy.ofIdentity(policy("{'Effect':'" + effect + "'," + statement + "}"));
    assertEquals(List.of(), translation.losses());
    var documents = translation.statements().documents(6144).orElseThrow();
    documents.forEach(json -> UserPolicies.check(PolicyDocument.parse(json)));
    var words = request.split("[ =]", -1);
    var keys = new HashMap<String, List<String>>();
    if (words.length > 2) {
      keys.put(words[2], List.of(words[3]));
    }
    assertEquals(expected, decide(documents, Principal.root(ACCOUNT), words[0], words[1], keys));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'Condition':{'StringEquals':{'jwt:groups':'a'}} | jwt:groups
          'Condition':{'StringEquals':{'aws:principaltype':'User'}} | other values
          'Condition':{'BinaryEquals':{'aws:Referer':'YQ=='}} | BinaryEquals
          'Condition':{'StringEquals':{'s3:ExistingObjectTag/a':'b'}} | have no s3:ExistingObjectTag/a
          'Condition':{'StringEquals':{'aws:Referer':'${jwt:sub}'}} | ${jwt:sub}
          'Condition':['aws:Referer'] | form
          'Unless':'x' | form
          """)
  void lostConditionIsReportedAndWidensNothing(String element, String reason) {
    for (var effect : List.of("Allow", "Deny")) {
      var translation =
          MinioPolicy.ofIdentity(
              policy(
                  "{'Effect':'Allow','Action':'s3:GetObject','Resource':'@*'},"
                      + "{'Effect':'%s','Action':'s3:DeleteObject','Resource':'@*',%s}"
                          .formatted(effect, element)));
      assertFalse(translation.faithful());
      assertTrue(translation.losses().getFirst().contains(reason), translation.losses()::toString);
      var left = translation.statements().documents(6144).orElseThrow().toString();
      assertEquals(effect.equals("Allow"), left.contains("s3:GetObject"));
      assertFalse(left.contains("s3:DeleteObject"));
    }
  }

  @Test
  void absentActionsAreReported() {
    var translation =
        MinioPolicy.ofIdentity(
            policy(
                "{'Effect':'Allow','Action':['admin:*','s3:ListenNotification']},"
                    + "{'Effect':'Deny','Action':'admin:CreateUser'}"));
    assertEquals(List.of("admin:*", "s3:ListenNotification"), translation.leftOut());
    assertTrue(translation.faithful() && translation.notes().getFirst().contains("CreateUser"));
    var unknown = policy("{'Effect':'Deny','Action':'s3:Shred','Resource':'@*'}");
    assertFalse(MinioPolicy.ofIdentity(unknown).faithful());
    assertFalse(MinioPolicy.ofIdentity("[]").faithful());
  }

  @Test
  void orderOfMinioSetsDoesNotMatter() {
    var form = "{'Effect':'Allow','Action':['s3:%s','s3:%s'],'Resource':['@%s/*','@%s/*']}";
    assertEquals(
        MinioPolicy.ofIdentity(policy(form.formatted("GetObject", "PutObject", "a", "b")))
            .statements()
            .documents(6144),
        MinioPolicy.ofIdentity(policy(form.formatted("PutObject", "GetObject", "b", "a")))
            .statements()
            .documents(6144));
  }

  @Test
  void acceptedBucketPolicyKeepsItsText() {
    assertEquals(
        new Translation(Optional.of(policy(READ)), List.of(), true),
        MinioPolicy.ofBucket(policy(READ), "b", ACCOUNT));
  }

  @Test
  void bucketPolicyLosesOnlyActionsThatDoNotExist() {
    var watching = READ.replace("'s3:GetObject'", "'s3:GetObject','s3:ListenNotification'");
    var translation = MinioPolicy.ofBucket(policy(watching), "b", ACCOUNT);
    assertEquals(Optional.of(policy(READ)), translation.document());
    assertTrue(translation.faithful() && translation.notes().getFirst().contains("s3:Listen"));
  }

  @Test
  void wildcardOfAnotherStoreLeavesOutCoffersOwnActions() {
    var all = policy(READ.replace("s3:GetObject", "s3:*"));
    var document = List.of(MinioPolicy.ofBucket(all, "b", ACCOUNT).document().orElseThrow());
    var root = Principal.root(ACCOUNT);
    assertEquals(Decision.ALLOW, decide(document, root, "s3:PutObject", "b/k", Map.of()));
    assertEquals(Decision.NO_MATCH, decide(document, root, "s3:ImportObject", "b/k", Map.of()));
  }

  @Test
  void bucketPolicyWithoutItsDenialIsNotStored() {
    var denial = READ.replace("Allow", "Deny").replace("b/*", "b/${jwt:sub}/*");
    var json = policy(READ + "," + denial);
    for (var translation :
        List.of(
            MinioPolicy.ofBucket(json, "b", ACCOUNT),
            MinioPolicy.ofMinioBucket(json, "b"),
            MinioPolicy.ofBucket("{", "b", ACCOUNT))) {
      assertEquals(Optional.empty(), translation.document());
      assertFalse(translation.faithful() || translation.notes().isEmpty());
    }
  }

  @Test
  void bucketPolicyOfMinioIsAboutUnsignedRequestsOnly() {
    var denial = READ.replace("Allow", "Deny").replace("b/*", "b/secret/*");
    var translation =
        MinioPolicy.ofMinioBucket(policy(READ.replace("b/*", "*") + "," + denial), "b");
    var document = List.of(translation.document().orElseThrow());
    var unsigned = Map.of("aws:principaltype", List.of("Anonymous"));
    var signed = Map.of("aws:principaltype", List.of("Account"));
    var get = "s3:GetObject";
    assertEquals(Decision.ALLOW, decide(document, Principal.ANONYMOUS, get, "b/k", unsigned));
    assertEquals(Decision.DENY, decide(document, Principal.ANONYMOUS, get, "b/secret/k", unsigned));
    assertEquals(
        Decision.NO_MATCH, decide(document, Principal.root(ACCOUNT), get, "b/secret/k", signed));
  }
}
