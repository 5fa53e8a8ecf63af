package coffer.http.s3.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.auth.Caller;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.s3.operation.object.Fixtures;
import coffer.policy.Principal;
import coffer.store.acl.Acl;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.identity.CanonicalId;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decisions about a bucket of one account with an object of another. */
final class AclAccessTest {
  private static final Bucket BUCKET =
      ObjectOwnership.OBJECT_WRITER.in(Samples.bucket(Samples.GENERAL));
  private static final String OWNER = BUCKET.account();
  private static final String WRITER = "222222222222";
  private static final String STRANGER = "333333333333";

  private final InMemoryBuckets buckets = new InMemoryBuckets();

  private String outcome(Bucket bucket, String object, String account, String action) {
    buckets.put(bucket);
    var headers = object.isEmpty() ? Map.<String, String>of() : Map.of(Acl.HEADER, object);
    var info = Fixtures.object("key", 1, headers);
    var access =
        new Access(
            buckets,
            new Permissions(),
            (of, key, versionId) -> CompletableFuture.completedFuture(Optional.of(info)),
            new FakeKeys(),
            "us-east-1",
            Clock.fixed(Samples.NOW, ZoneOffset.UTC),
            EmptyServices.points());
    Caller caller =
        account.equals("anonymous")
            ? new Caller.Anonymous()
            : new Caller.Iam(Principal.root(account), "AKID", "s3");
    var call = Samples.call(caller, "GET", "/" + Samples.GENERAL + "/key", Map.of());
    try {
      access.authorize(call, "s3:" + action, Access.Need.READ).toCompletableFuture().join();
      return "ok";
    } catch (CompletionException denied) {
      return "denied";
    }
  }

  private static String named(String text) {
    return text.replace("WRITER", CanonicalId.of(WRITER))
        .replace("OWNER", CanonicalId.of(OWNER))
        .replace("STRANGER", CanonicalId.of(STRANGER));
  }

  @ParameterizedTest
  @CsvSource({
    // The writer owns the object, and the bucket owner may only delete it.
    "WRITER FULL_CONTROL:WRITER, 222222222222, GetObject, ok",
    "WRITER FULL_CONTROL:WRITER, OWNER, GetObject, denied",
    "WRITER FULL_CONTROL:WRITER, OWNER, PutObjectAcl, denied",
    "WRITER FULL_CONTROL:WRITER, OWNER, DeleteObject, ok",
    "WRITER FULL_CONTROL:WRITER, 222222222222, DeleteObject, denied",
    "WRITER FULL_CONTROL:WRITER, 333333333333, GetObject, denied",
    "WRITER FULL_CONTROL:WRITER, anonymous, GetObject, denied",
    // Grants.
    "WRITER FULL_CONTROL:OWNER, OWNER, GetObject, ok",
    "WRITER READ:STRANGER, 333333333333, GetObjectVersion, ok",
    "WRITER READ:STRANGER, 333333333333, GetObjectAcl, denied",
    "WRITER READ:AllUsers, anonymous, GetObject, ok",
    "WRITER READ:AuthenticatedUsers, anonymous, GetObject, denied",
    "WRITER READ:AuthenticatedUsers, 333333333333, GetObject, ok",
    "WRITER WRITE_ACP:AllUsers, anonymous, PutObjectAcl, ok",
    "WRITER FULL_CONTROL:AllUsers, anonymous, PutObject, denied",
    // An object stored without a signature belongs to nobody who could sign.
    "65a011a29cdf8ec533ec3d1ccaae921c, anonymous, GetObject, denied",
    // Without an ACL of its own, the object is the bucket owner's.
    "'', OWNER, GetObject, ok",
    "'', 222222222222, GetObject, denied"
  })
  void aclOfTheObjectDecides(String acl, String account, String action, String expected) {
    var caller = account.equals("OWNER") ? OWNER : account;
    assertEquals(expected, outcome(BUCKET, named(acl), caller, action));
  }

  @Test
  void aclOfTheBucketDecidesAboutListingAndStoring() {
    var open = with("OWNER READ:AllUsers WRITE:STRANGER");
    assertEquals("ok", outcome(open, "", "anonymous", "ListBucket"));
    assertEquals("denied", outcome(open, "", "anonymous", "PutObject"));
    assertEquals("ok", outcome(open, "", STRANGER, "PutObject"));
    assertEquals("denied", outcome(open, "", STRANGER, "DeleteObjectVersion"));
    assertEquals("denied", outcome(open, "", STRANGER, "GetObject"));
  }

  private static Bucket with(String acl) {
    return BucketAcl.in(BUCKET, Acl.parse(named(acl)));
  }

  @Test
  void publicGrantsCanBeIgnored() {
    var block = new PublicAccessBlock(false, true, false, false);
    var open = with("OWNER READ:AllUsers").withPublicAccessBlock(Optional.of(block));
    assertEquals("denied", outcome(open, "", "anonymous", "ListBucket"));
    var object = named("WRITER READ:AuthenticatedUsers READ:STRANGER");
    assertEquals("ok", outcome(open, object, STRANGER, "GetObject"));
    assertEquals("denied", outcome(open, object, "444444444444", "GetObject"));
  }

  @Test
  void policiesOfTheBucketOwnerDoNotOpenObjectsOfOthers() {
    var policy =
        "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:GetObject',"
            + "'Resource':'arn:aws:s3:::general/*'},{'Effect':'Deny','Principal':'*',"
            + "'Action':'s3:GetObjectAcl','Resource':'arn:aws:s3:::general/*'}]}";
    var bucket = BUCKET.withPolicy(Optional.of(policy.replace('\'', '"')));
    assertEquals("ok", outcome(bucket, "", STRANGER, "GetObject"));
    assertEquals("denied", outcome(bucket, named("WRITER"), STRANGER, "GetObject"));
    assertEquals("ok", outcome(bucket, named("WRITER"), WRITER, "GetObject"));
    assertEquals("denied", outcome(bucket, named("WRITER"), WRITER, "GetObjectAcl"));
  }

  @Test
  void withoutAclsTheBucketOwnerOwnsEverything() {
    var enforced = ObjectOwnership.BUCKET_OWNER_ENFORCED.in(BUCKET);
    var open = named("WRITER READ:AllUsers");
    assertEquals("ok", outcome(enforced, open, OWNER, "GetObject"));
    assertEquals("denied", outcome(enforced, open, WRITER, "GetObject"));
    assertEquals("denied", outcome(enforced, open, "anonymous", "GetObject"));
  }

  @Test
  void requestersPayOnlyIfTheyAgree() {
    var paid = RequestPayment.in(with("OWNER READ:AllUsers"), true);
    assertEquals("ok", outcome(paid, "", OWNER, "ListBucket"));
    assertEquals("denied", outcome(paid, "", STRANGER, "ListBucket"));
    assertEquals("denied", outcome(paid, "", "anonymous", "ListBucket"));
  }
}
