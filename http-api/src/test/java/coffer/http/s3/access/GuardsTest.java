package coffer.http.s3.access;

import static coffer.http.s3.access.AccessScene.OK;
import static coffer.http.s3.access.AccessScene.OPEN;
import static coffer.http.s3.access.AccessScene.alice;
import static coffer.http.s3.access.AccessScene.answer;
import static coffer.http.s3.access.AccessScene.denial;
import static coffer.http.s3.access.AccessScene.policy;
import static coffer.http.s3.access.AccessScene.statement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.Caller;
import coffer.http.fakes.Samples;
import coffer.http.s3.acl.RequestedAcl;
import coffer.http.s3.operation.object.Fixtures;
import coffer.http.wire.Headers;
import coffer.http.wire.RequestFacts;
import coffer.http.wire.S3Request;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyType;
import coffer.policy.Principal;
import coffer.policy.Steps;
import coffer.store.acl.Acl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketAbac;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.identity.CanonicalId;
import coffer.store.object.TagSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Guards from AWS's guides hold in every type of policy, and denials say what AWS's say. */
final class GuardsTest {
  private static final Bucket BUCKET = Samples.bucket(Samples.GENERAL);
  private static final Bucket WITH_ACLS = ObjectOwnership.OBJECT_WRITER.in(BUCKET);
  private static final String OWNER = CanonicalId.of(BUCKET.account());
  private static final Acl PUBLIC =
      RequestedAcl.of(Headers.of(Map.of("x-amz-acl", "public-read")))
          .orElseThrow()
          .of(OWNER, OWNER);
  private static final String POINT = "arn:aws:s3:us-east-1:000000000000:accesspoint/point";
  private static final String ALL = statement("Allow", "s3:*", "");
  private static final String ANYONE = "'Principal':'*',";
  private static final String NO_SECRETS =
      statement("Deny", "s3:GetObject", "'StringEquals':{'s3:ExistingObjectTag/class':'secret'}");
  private static final String BY_IDENTITY = "with an explicit deny in an identity-based policy";
  private static final String BY_RESOURCE = "with an explicit deny in a resource-based policy";

  private final AccessScene scene = new AccessScene();

  @BeforeEach
  void fill() {
    scene.buckets.put(BUCKET);
    scene.objects.put("a", Fixtures.object("a", 1, Map.of()));
    scene.objects.put(
        "secret", Fixtures.object("secret", 1, Map.of(TagSet.HEADER, "class=secret")));
  }

  private String put(Caller caller, String target, Map<String, String> headers) {
    return scene.answer(scene.call(caller, target, headers), "s3:PutObject");
  }

  @ParameterizedTest
  @CsvSource({"BOUNDARY, a permissions boundary", "SESSION, a session policy"})
  void objectTagInCeiling(PolicyType type, String named) {
    var user = alice(ALL).principal();
    var ceiling =
        new Principal.Ceiling(type, List.of(PolicyDocument.parse(policy(ALL, NO_SECRETS))));
    var caller =
        Samples.iam(
            new Principal(
                user.type(),
                user.account(),
                user.arn(),
                "id",
                "alice",
                user.policies(),
                Map.of(),
                Optional.empty(),
                List.of(ceiling),
                Map.of()));
    assertEquals(OK, scene.read(caller, "/general/a"));
    assertEquals(
        denial("s3:GetObject", "arn:aws:s3:::general/secret", "with an explicit deny in " + named),
        scene.read(caller, "/general/secret"));
  }

  @Test
  void objectTagInAccessPointPolicy() {
    scene.point(BUCKET, OPEN, policy(ANYONE + NO_SECRETS));
    assertEquals(OK, scene.read(alice(ALL), "/point-s3alias/a"));
    assertEquals(
        denial("s3:GetObject", POINT + "/object/secret", BY_RESOURCE),
        scene.read(alice(ALL), "/point-s3alias/secret"));
  }

  @Test
  void objectTagAsVariableWithDefault() {
    var caller =
        alice(
            ALL,
            statement(
                "Deny",
                "s3:GetObject",
                "'StringNotEquals':{'aws:username':'${s3:ExistingObjectTag/class,"
                    + " \\u0027alice\\u0027}'}"));
    assertEquals(OK, scene.read(caller, "/general/a"));
    assertNotEquals(OK, scene.read(caller, "/general/secret"));
  }

  @Test
  void whoMayNotListCannotTellARefusedObjectFromAMissingOne() {
    var reader = alice(statement("Allow", "s3:GetObject", ""), NO_SECRETS);
    var ofMissing =
        scene.access.on(scene.call(reader, "/general/missing", Map.of()), BUCKET).listingDenial();
    assertEquals(ofMissing.orElseThrow().getMessage(), scene.read(reader, "/general/secret"));
    var nobody = alice(NO_SECRETS);
    var refused = scene.read(nobody, "/general/secret");
    scene.objects.clear();
    assertEquals(scene.read(nobody, "/general/secret"), refused);
  }

  @Test
  void onlyTheOwnersAccountLearnsTheReason() {
    assertEquals(
        denial(
            "s3:GetObject",
            "arn:aws:s3:::general/a",
            "because no identity-based policy allows the s3:GetObject action"),
        scene.read(alice(NO_SECRETS), "/general/a"));
    assertEquals(
        "Access Denied", scene.read(Samples.iam(Principal.root("111111111111")), "/general/a"));
    assertEquals("Access Denied", scene.read(new Caller.Anonymous(), "/general/a"));
  }

  @Test
  void accessPointBlocksAndIgnoresPublicAcls() {
    scene.point(WITH_ACLS, new PublicAccessBlock(true, true, false, false), policy(ANYONE + ALL));
    assertEquals(OK, choosePublicAcl("/general/p"));
    assertEquals(
        denial(
            "s3:PutObject",
            "arn:aws:s3:::general/p",
            "because public ACLs are prevented by the BlockPublicAcls setting in S3 Block Public"
                + " Access."),
        choosePublicAcl("/point-s3alias/p"));
    scene.objects.put("p", Fixtures.object("p", 1, Map.of(Acl.HEADER, PUBLIC.text())));
    assertEquals(OK, scene.read(new Caller.Anonymous(), "/general/p"));
    assertEquals("Access Denied", scene.read(new Caller.Anonymous(), "/point-s3alias/p"));
  }

  @Test
  void accessPointDeniesTheChoiceOfAnAcl() {
    scene.point(WITH_ACLS, OPEN, policy(ANYONE + statement("Deny", "s3:PutObjectAcl", "")));
    assertEquals(
        denial("s3:PutObjectAcl", POINT + "/object/p", BY_RESOURCE),
        choosePublicAcl("/point-s3alias/p"));
  }

  private String choosePublicAcl(String target) {
    var checks = scene.access.on(scene.call(alice(ALL), target, Map.of()), WITH_ACLS);
    return answer(() -> checks.requireChosenAcl("p", PUBLIC));
  }

  @Test
  void anonymousCallersPutButNeitherCopyNorBeginUploads() {
    scene.buckets.put(BUCKET.withPolicy(Optional.of(policy(ANYONE + ALL))));
    var anonymous = new Caller.Anonymous();
    assertEquals(OK, put(anonymous, "/general/b", Map.of()));
    assertTrue(put(anonymous, "/general/b?uploads", Map.of()).contains("multipart uploads"));
    assertTrue(
        put(anonymous, "/general/b", Map.of("x-amz-copy-source", "general/a"))
            .contains("copy objects"));
  }

  @Test
  void retentionIsCheckedWhenAnUploadBegins() {
    var caller =
        alice(
            statement(
                "Allow",
                "s3:PutObject",
                "'NumericLessThanEquals':{'s3:object-lock-remaining-retention-days':'10'}"));
    var until = "x-amz-object-lock-retain-until-date";
    assertEquals(OK, put(caller, "/general/b?uploads", Map.of(until, "2026-01-05T00:00:00Z")));
    assertNotEquals(OK, put(caller, "/general/b?uploads", Map.of(until, "2026-02-05T00:00:00Z")));
    assertEquals(OK, put(caller, "/general/b?uploadId=u&partNumber=1", Map.of()));
  }

  @Test
  void policiesSeeTheValueOfARepeatedHeaderThatTakesEffect() {
    var caller =
        alice(
            ALL,
            statement("Deny", "s3:PutObject", "'StringEquals':{'s3:x-amz-acl':'public-read'}"));
    var call = scene.call(caller, "/general/b", Map.of());
    var twice = new Headers(Map.of("x-amz-acl", List.of("public-read", "private")));
    assertEquals(
        denial("s3:PutObject", "arn:aws:s3:::general/b", BY_IDENTITY),
        scene.answer(call.with(call.request().with(twice)), "s3:PutObject"));
  }

  @Test
  void policiesSeeTheTagsThatACopyGets() {
    var caller =
        alice(statement("Allow", "s3:Put*", "'StringEquals':{'s3:RequestObjectTag/class':'open'}"));
    var ignored = Map.of("x-amz-copy-source", "general/secret", TagSet.HEADER, "class=open");
    assertNotEquals(OK, put(caller, "/general/b", ignored));
    var replaced =
        Map.of(
            "x-amz-copy-source",
            "general/a",
            TagSet.HEADER,
            "class=open",
            "x-amz-tagging-directive",
            "REPLACE");
    assertEquals(OK, put(caller, "/general/b", replaced));
    var checks = scene.access.on(scene.call(caller, "/general/b", ignored), BUCKET);
    assertNotEquals(
        OK, answer(() -> checks.requireTagging("b", new TagSet(Map.of("class", "secret")))));
  }

  @Test
  void allEntriesOfDeleteObjectsShareABoundOfWork() {
    var costly = "'Effect':'Deny','Action':'*','Resource':'arn:*" + "a?".repeat(250) + "b*'";
    var call = scene.call(alice(ALL, costly, costly, costly, costly), "/general?delete", Map.of());
    var plain = call.request();
    var facts = new RequestFacts();
    var counted =
        new S3Request(
            plain.method(),
            plain.rawPath(),
            plain.rawQuery(),
            plain.query(),
            plain.headers(),
            plain.bucket(),
            plain.key(),
            plain.contentLength(),
            plain.entity(),
            plain.remoteAddress(),
            plain.tls(),
            plain.requestId(),
            plain.connection(),
            plain.tlsVersion(),
            facts,
            plain.via(),
            plain.strictness());
    var checks = scene.access.on(call.with(counted), BUCKET);
    Runnable deletion =
        () -> checks.requireDeletion("a".repeat(1000), Optional.empty(), Optional.empty());
    assertEquals(OK, answer(deletion));
    for (int key = 1; key < 1000; key++) {
      answer(deletion);
    }
    assertEquals(
        "The policies take too much work to evaluate for this many keys. Send fewer.",
        answer(deletion));
    assertTrue(Math.abs(Steps.OF_REQUEST_MAX - facts.policySteps()) <= Steps.MAX);
  }

  @Test
  void eachEntryOfDeleteObjectsHasItsOwnCondition() {
    var caller = alice(ALL, statement("Deny", "s3:DeleteObject", "'Null':{'s3:if-match':'true'}"));
    var checks = scene.access.on(scene.call(caller, "/general?delete", Map.of()), BUCKET);
    assertEquals(OK, answer(() -> checks.requireDeletion("a", Optional.empty(), Optional.of("e"))));
    assertEquals(
        denial("s3:DeleteObject", "arn:aws:s3:::general/a", BY_IDENTITY),
        answer(() -> checks.requireDeletion("a", Optional.empty(), Optional.empty())));
  }

  @ParameterizedTest
  @CsvSource({"aws:ResourceTag/team", "s3:BucketTag/team"})
  void bucketTagsGrantOnlyWithAbacButAlwaysDeny(String key) {
    var red = "'StringEquals':{'" + key + "':'red'}";
    var tagged = BUCKET.withTags(Map.of("team", "red"));
    scene.buckets.put(tagged);
    assertNotEquals(OK, scene.read(alice(statement("Allow", "s3:*", red)), "/general/a"));
    assertNotEquals(OK, scene.read(alice(ALL, statement("Deny", "s3:*", red)), "/general/a"));
    scene.buckets.put(BucketAbac.in(tagged, true));
    assertEquals(OK, scene.read(alice(statement("Allow", "s3:*", red)), "/general/a"));
  }

  @Test
  void fieldsOfAnInventoryAreCheckedOnceTheyAreKnown() {
    var caller =
        alice(
            ALL,
            statement(
                "Deny",
                "s3:PutInventoryConfiguration",
                "'ForAnyValue:StringEquals':{'s3:InventoryAccessibleOptionalFields':'ObjectOwner'}"));
    var checks = scene.access.on(scene.call(caller, "/general?inventory", Map.of()), BUCKET);
    assertEquals(OK, answer(() -> checks.requireInventory(List.of("Size"))));
    assertEquals(
        denial("s3:PutInventoryConfiguration", BUCKET.arn(), BY_IDENTITY),
        answer(() -> checks.requireInventory(List.of("Size", "ObjectOwner"))));
  }

  @Test
  void onlyTemporaryCredentialsSayThatTheyHaveNoSecondFactor() {
    var caller =
        alice(ALL, statement("Deny", "s3:*", "'Bool':{'aws:MultiFactorAuthPresent':'false'}"));
    assertEquals(OK, scene.read(caller, "/general/a"));
    var user = caller.principal();
    var session = Optional.of(new Principal.TemporarySession(user.arn(), Samples.NOW));
    var temporary =
        new Principal(
            user.type(),
            user.account(),
            user.arn(),
            "id",
            "alice",
            user.policies(),
            List.of(),
            Map.of(),
            session);
    assertEquals(
        denial("s3:GetObject", BUCKET.arn() + "/a", BY_IDENTITY),
        scene.read(Samples.iam(temporary), "/general/a"));
  }

  @Test
  void deliveriesShowTheirEncryptionToTheBucketPolicy() {
    var header = "x-amz-server-side-encryption";
    var service = "'Principal':{'Service':'s3.amazonaws.com'},";
    var target =
        BUCKET.withPolicy(
            Optional.of(
                policy(
                    service
                        + statement(
                            "Allow", "s3:PutObject", "'StringEquals':{'aws:SourceAccount':'1'}"),
                    ANYONE
                        + statement(
                            "Deny", "s3:PutObject", "'Null':{'s3:" + header + "':'true'}"))));
    var deliveries = new DeliveryAccess();
    var inventory = deliveries.principal(target, DeliveryAccess.S3, "arn:aws:s3:::source", "1");
    assertTrue(deliveries.permits(target, "k", inventory, Map.of(header, "AES256")));
    assertFalse(deliveries.permits(target, "k", inventory, Map.of()));
  }

  @Test
  void conditionOnAccessPointsRestrictsABucketButNoAccessPoint() {
    var document =
        PolicyDocument.parse(
            policy(
                ANYONE
                    + statement(
                        "Allow",
                        "s3:*",
                        "'StringLike':{'s3:DataAccessPointArn':'" + POINT + "*'}")));
    assertFalse(document.isPublic());
    assertTrue(document.isPublicAtAccessPoint());
  }

  @Test
  void tagsOfACopiedVersionNeedThePermissionForVersions() {
    var caller = alice(ALL, statement("Deny", "s3:GetObjectVersionTagging", ""));
    var access = scene.access.on(scene.call(caller, "/general/copy", Map.of()), BUCKET);
    var source = Fixtures.object("secret", 1, Map.of(TagSet.HEADER, "class=secret"));
    assertEquals(OK, answer(() -> access.requireTagsOf(source, Optional.empty())));
    assertEquals(
        denial("s3:GetObjectVersionTagging", BUCKET.arn() + "/secret", BY_IDENTITY),
        answer(() -> access.requireTagsOf(source, Optional.of("one"))));
  }
}
