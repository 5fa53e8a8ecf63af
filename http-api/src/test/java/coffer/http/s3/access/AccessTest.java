package coffer.http.s3.access;

import static coffer.http.s3.access.Access.Need.READ;
import static coffer.http.s3.access.Access.Need.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTicket;
import coffer.http.error.S3Exception;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.s3.operation.object.Fixtures;
import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.object.TagSet;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AccessTest {
  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final Access access =
      new Access(
          buckets,
          new Permissions(),
          Samples.NO_OBJECTS,
          new FakeKeys(),
          "us-east-1",
          Clock.fixed(Samples.NOW, ZoneOffset.UTC),
          EmptyServices.points());
  private final Principal alice = Samples.user("alice");

  @BeforeEach
  void makeBuckets() {
    buckets.put(Samples.bucket(Samples.DIRECTORY));
    buckets.put(Samples.bucket(Samples.GENERAL));
  }

  /** Returns {@code ok} or the error code. */
  private static String outcome(CompletionStage<?> stage) {
    try {
      stage.toCompletableFuture().join();
      return "ok";
    } catch (CompletionException failed) {
      return failed.getCause() instanceof S3Exception refused
          ? refused.error().code()
          : failed.toString();
    }
  }

  private String object(Caller caller, String bucket, Access.Need need) {
    var call = Samples.call(caller, "GET", "/" + bucket + "/key", Map.of());
    return outcome(access.authorize(call, "s3:GetObject", need));
  }

  private String control(Caller caller, String action) {
    var call = Samples.call(caller, "PUT", "/" + Samples.DIRECTORY, Map.of());
    try {
      return outcome(access.authorizeControl(call, action));
    } catch (S3Exception refused) {
      return refused.error().code();
    }
  }

  private static Caller session(SessionTicket.Mode mode) {
    return Samples.session(Samples.user("alice"), Samples.DIRECTORY, mode);
  }

  @Test
  void sessionIsLimitedToBucketAndMode() {
    var reader = session(SessionTicket.Mode.READ_ONLY);
    var writer = session(SessionTicket.Mode.READ_WRITE);
    assertEquals("ok", object(reader, Samples.DIRECTORY, Access.Need.READ));
    assertEquals("AccessDenied", object(reader, Samples.DIRECTORY, Access.Need.WRITE));
    assertEquals("ok", object(writer, Samples.DIRECTORY, Access.Need.WRITE));
    assertEquals("AccessDenied", object(writer, Samples.GENERAL, Access.Need.READ));
    buckets.put(Samples.bucket("other--zone1-az1--x-s3"));
    assertEquals("AccessDenied", object(writer, "other--zone1-az1--x-s3", Access.Need.READ));
  }

  @Test
  void readOnlySessionCannotChangeConfiguration() {
    var maker = Samples.user("carol", Samples.allow("s3express:*"));
    var reader = Samples.session(maker, Samples.DIRECTORY, SessionTicket.Mode.READ_ONLY);
    var writer = Samples.session(maker, Samples.DIRECTORY, SessionTicket.Mode.READ_WRITE);
    assertEquals("ok", control(reader, "GetBucketPolicy"));
    assertEquals("AccessDenied", control(reader, "PutBucketPolicy"));
    assertEquals("AccessDenied", control(reader, "DeleteBucketPolicy"));
    assertEquals("AccessDenied", control(reader, "PutEncryptionConfiguration"));
    assertEquals("AccessDenied", control(reader, "DeleteBucket"));
    assertEquals("ok", control(writer, "DeleteBucketPolicy"));
  }

  @Test
  void sessionCreatedBeforeBucketIsAuthorizedPerRequest() {
    var unproven = session(SessionTicket.Mode.DECIDED_AT_USE);
    assertEquals("AccessDenied", object(unproven, Samples.DIRECTORY, Access.Need.READ));
    var allowed = Samples.user("bob", Samples.allow("s3express:CreateSession"));
    var proven = Samples.session(allowed, Samples.DIRECTORY, SessionTicket.Mode.DECIDED_AT_USE);
    assertEquals("ok", object(proven, Samples.DIRECTORY, Access.Need.WRITE));
  }

  @Test
  void sessionOfRecreatedBucketIsAuthorizedPerRequest() {
    var made = Samples.bucket(Samples.DIRECTORY);
    buckets.put(
        new Bucket(
            made.name(),
            made.kind(),
            "f".repeat(32),
            "111111111111",
            made.region(),
            made.zone(),
            made.locationType(),
            Samples.NOW.plusSeconds(2),
            made.configuration(),
            1));
    var writer = session(SessionTicket.Mode.READ_WRITE);
    assertEquals("AccessDenied", object(writer, Samples.DIRECTORY, Access.Need.READ));
  }

  @Test
  void longTermCredentialsNeedSessionPermission() {
    assertEquals("AccessDenied", object(Samples.iam(alice), Samples.DIRECTORY, Access.Need.READ));
    assertEquals("ok", object(Samples.root(), Samples.DIRECTORY, Access.Need.WRITE));
    var s3Only = Samples.iam(Samples.user("bob", Samples.allow("s3:*")));
    assertEquals("AccessDenied", object(s3Only, Samples.DIRECTORY, Access.Need.READ));
    assertEquals("ok", object(s3Only, Samples.GENERAL, Access.Need.READ));
  }

  @Test
  void bucketPolicyAllowsAccountAndDeniesRoot() {
    var general = Samples.bucket(Samples.GENERAL);
    buckets.put(general.withPolicy(Optional.of(policy("Allow", "s3:GetObject"))));
    assertEquals("ok", object(Samples.iam(alice), Samples.GENERAL, Access.Need.READ));
    buckets.put(general.withPolicy(Optional.of(policy("Deny", "s3:*"))));
    assertEquals("AccessDenied", object(Samples.root(), Samples.GENERAL, Access.Need.READ));
    buckets.put(general.withPolicy(Optional.of("{")));
    assertEquals("AccessDenied", object(Samples.root(), Samples.GENERAL, Access.Need.READ));
  }

  @Test
  void crossAccountAccessNeedsBothPolicies() {
    var stranger = Samples.iam(Principal.root("111111111111"));
    assertEquals("AccessDenied", object(stranger, Samples.GENERAL, Access.Need.READ));
    assertEquals("AccessDenied", object(stranger, Samples.DIRECTORY, Access.Need.READ));
    var general = Samples.bucket(Samples.GENERAL);
    buckets.put(general.withPolicy(Optional.of(policy("Allow", "s3:GetObject"))));
    assertEquals("ok", object(stranger, Samples.GENERAL, Access.Need.READ));
  }

  /** Policies with conditions on the tags of the existing object and of the request. */
  @Test
  void tagConditionsAreEvaluated() {
    var tags = new HashMap<String, TagSet>();
    var tagged =
        new Access(
            buckets,
            new Permissions(),
            (bucket, key, version) ->
                CompletableFuture.completedFuture(
                    Optional.ofNullable(tags.get(key))
                        .map(of -> Fixtures.object(key, 1, Map.of(TagSet.HEADER, of.header())))),
            new FakeKeys(),
            "us-east-1",
            Clock.fixed(Samples.NOW, ZoneOffset.UTC),
            EmptyServices.points());
    var statement =
        policy("Allow", "s3:*")
            .replace("}]}", ",\"Condition\":{\"StringEquals\":{\"%s/Team\":\"a\"}}}]}");
    var general = Samples.bucket(Samples.GENERAL);
    var reads = Samples.call(Samples.iam(alice), "GET", "/general/key", Map.of());
    buckets.put(general.withPolicy(Optional.of(statement.formatted("s3:ExistingObjectTag"))));
    assertEquals("AccessDenied", outcome(tagged.authorize(reads, "s3:GetObject", READ)));
    tags.put("key", new TagSet(Map.of("team", "a")));
    assertEquals("ok", outcome(tagged.authorize(reads, "s3:GetObject", READ)));
    // Writes and deletions do not look up the tags of the existing object.
    assertEquals("AccessDenied", outcome(tagged.authorize(reads, "s3:PutObject", WRITE)));

    buckets.put(general.withPolicy(Optional.of(statement.formatted("s3:RequestObjectTag"))));
    assertEquals("AccessDenied", outcome(tagged.authorize(reads, "s3:PutObject", WRITE)));
    var writes =
        Samples.call(
            Samples.iam(alice), "PUT", "/general/key", Map.of("x-amz-tagging", "team=a&b=c"));
    assertEquals("ok", outcome(tagged.authorize(writes, "s3:PutObject", WRITE)));
    var inBody = Optional.of(new TagSet(Map.of("team", "b")));
    assertEquals(
        "AccessDenied", outcome(tagged.authorize(writes, "s3:PutObjectTagging", WRITE, inBody)));
  }

  @Test
  void restrictPublicBucketsBlocksOtherAccounts() {
    var open =
        Samples.bucket(Samples.GENERAL).withPolicy(Optional.of(policy("Allow", "s3:GetObject")));
    buckets.put(
        open.withPublicAccessBlock(Optional.of(new PublicAccessBlock(true, true, true, true))));
    var stranger = Samples.iam(Principal.root("111111111111"));
    assertEquals("AccessDenied", object(stranger, Samples.GENERAL, READ));
    assertEquals("ok", object(Samples.iam(alice), Samples.GENERAL, READ));
  }

  private static String policy(String effect, String action) {
    return "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\""
        + effect
        + "\",\"Principal\":\"*\",\"Action\":\""
        + action
        + "\",\"Resource\":[\"arn:aws:s3:::general\",\"arn:aws:s3:::general/*\"]}]}";
  }

  @Test
  void rootCanAlwaysRepairAPolicy() {
    var general = Samples.bucket(Samples.GENERAL);
    buckets.put(general.withPolicy(Optional.of(policy("Deny", "s3:*"))));
    var call = Samples.call(Samples.root(), "DELETE", "/general?policy", Map.of());
    assertEquals("ok", outcome(access.authorizeControl(call, "DeleteBucketPolicy")));
    assertEquals("AccessDenied", outcome(access.authorizeControl(call, "DeleteBucket")));
  }

  @Test
  void denyMayReferToResourceAccount() {
    var denial =
        policy("Deny", "s3:*")
            .replace(
                "}]}",
                ",\"Condition\":{\"StringEquals\":{\"s3:ResourceAccount\":\""
                    + Samples.ACCOUNT
                    + "\"}}}]}");
    buckets.put(Samples.bucket(Samples.GENERAL).withPolicy(Optional.of(denial)));
    assertEquals("AccessDenied", object(Samples.root(), Samples.GENERAL, READ));
    var call = Samples.call(Samples.root(), "PUT", "/general?tagging", Map.of());
    assertEquals("AccessDenied", outcome(access.authorizeControl(call, "PutBucketTagging")));
  }

  @Test
  void directoryBucketConfigurationNeedsIdentityPolicyOfOwner() {
    var writer = session(SessionTicket.Mode.READ_WRITE);
    var call = Samples.call(writer, "DELETE", "/" + Samples.DIRECTORY, Map.of());
    assertEquals("AccessDenied", outcome(access.authorizeControl(call, "DeleteBucket")));
    var maker = Samples.user("bob", Samples.allow("s3express:DeleteBucket"));
    var allowed = Samples.session(maker, Samples.DIRECTORY, SessionTicket.Mode.READ_WRITE);
    var good = Samples.call(allowed, "DELETE", "/" + Samples.DIRECTORY, Map.of());
    assertEquals("ok", outcome(access.authorizeControl(good, "DeleteBucket")));
    var stranger = Samples.iam(Principal.root("111111111111"));
    var foreign = Samples.call(stranger, "DELETE", "/" + Samples.DIRECTORY, Map.of());
    assertEquals("AccessDenied", outcome(access.authorizeControl(foreign, "DeleteBucket")));
  }

  @Test
  void missingBucketIsNoSuchBucket() {
    assertEquals("NoSuchBucket", object(Samples.root(), "missing", Access.Need.READ));
  }

  /** The body of CreateBucket is unknown when the caller is first authorized. */
  @Test
  void createBucketBodyConditionsAreEvaluatedLater() {
    var user =
        Samples.user(
            "carol",
            """
            {"Statement":[{"Effect":"Allow","Action":"s3:CreateBucket","Resource":"*"},
             {"Effect":"Deny","Action":"s3:CreateBucket","Resource":"*",
              "Condition":{"StringNotEquals":{"aws:RequestTag/team":"a"}}}]}\
            """);
    var call = Samples.call(Samples.iam(user), "PUT", "/fresh", Map.of());
    assertEquals("ok", creation(call, Optional.empty()));
    assertEquals("AccessDenied", creation(call, Optional.of(BucketCreation.NONE)));
    var tagged = new BucketCreation(Optional.empty(), Map.of("Team", "a"));
    assertEquals("ok", creation(call, Optional.of(tagged)));
  }

  private String creation(S3Call call, Optional<BucketCreation> said) {
    try {
      access.authorizeCreation(call, "s3:CreateBucket", "arn:aws:s3:::fresh", said);
      return "ok";
    } catch (S3Exception refused) {
      return refused.error().code();
    }
  }
}
