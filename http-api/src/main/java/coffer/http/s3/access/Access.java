package coffer.http.s3.access;

import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTicket;
import coffer.http.auth.admission.HeldBuckets;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.GeneralPurposeAccess.Action;
import coffer.http.s3.access.GeneralPurposeAccess.Existing;
import coffer.http.s3.access.S3CallContext.ServerContext;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.encryption.EncryptionContexts;
import coffer.kms.service.S3Keys;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The authorization of S3 requests, which takes place before any other processing. See {@link
 * Refusal} for what its errors say.
 */
public final class Access {
  private final Buckets buckets;
  private final GeneralPurposeAccess general;
  private final DirectoryBucketAccess directory;
  private final AccessPoints points;
  private final AccessPointAccess pointAccess;
  private final S3Keys keys;

  /**
   * @param objects the look-up of objects whose tags or ACL decide
   * @param keys the look-up of KMS keys, for policies with conditions on them
   * @param points the access points, through which requests may address buckets
   */
  public Access(
      Buckets buckets,
      Permissions permissions,
      ObjectLookup objects,
      S3Keys keys,
      String region,
      Clock clock,
      AccessPoints points) {
    var server = new ServerContext(clock, region, keys, points);
    this.buckets = buckets;
    this.points = points;
    this.keys = keys;
    this.pointAccess = new AccessPointAccess(server, permissions);
    this.general = new GeneralPurposeAccess(objects, pointAccess);
    this.directory = new DirectoryBucketAccess(pointAccess);
  }

  /** The access that a session must grant. */
  public enum Need {
    READ,
    WRITE
  }

  /**
   * Finds the bucket of a call and authorizes the caller. Directory buckets require a session whose
   * mode grants {@code need}, or long-term credentials that may create such a session. General
   * purpose buckets require permission for {@code action}, for example {@code s3:GetObject}, on the
   * object or the bucket. Fails with NoSuchBucket or AccessDenied.
   */
  public CompletionStage<Bucket> authorize(S3Call call, String action, Need need) {
    return authorize(call, action, need, Optional.empty());
  }

  /**
   * Authorizes a request with tags in its body.
   *
   * @param inBody the tags in the body; if empty, those in the header apply
   */
  public CompletionStage<Bucket> authorize(
      S3Call call, String action, Need need, Optional<TagSet> inBody) {
    var request = call.request();
    var target =
        new Target(
            request.bucket().orElseThrow(Access::noBucket),
            request.key().orElse(""),
            request.query().first("versionId"),
            ExpectedOwner.OF_BUCKET);
    return authorize(call, target, action, need, inBody);
  }

  /**
   * The object or bucket that a call accesses, or the source of a copy.
   *
   * @param key empty for the bucket itself
   */
  private record Target(
      String bucket, String key, Optional<String> versionId, ExpectedOwner owner) {}

  private CompletionStage<Bucket> authorize(
      S3Call call, Target target, String action, Need need, Optional<TagSet> inBody) {
    var key = target.key();
    var span = Span.begin(Step.AUTH);
    var authorized =
        find(call, target.bucket())
            .thenCompose(
                bucket ->
                    general
                        .existing(call, bucket, key, target.versionId(), action)
                        .thenApply(
                            existing -> {
                              var asked =
                                  new Action(action, key, target.versionId(), inBody, existing);
                              Refusal.raise(refusal(call, bucket, need, asked));
                              AnonymousWrites.require(call, action);
                              RequestPayment.require(call, bucket);
                              target.owner().require(call, bucket);
                              return bucket;
                            }));
    return span.until(authorized);
  }

  /**
   * Repeats the authorization for the object that was actually read. It may have been replaced
   * after {@link #authorize} and have different tags or another ACL. Fails with AccessDenied.
   */
  public void confirm(S3Call call, Bucket bucket, String key, String action, ObjectInfo found) {
    if (general.dependsOnObject(call, bucket, action)) {
      var existing = Existing.of(bucket, found);
      var asked = new Action(action, key, found.versionId(), Optional.empty(), existing);
      Refusal.raise(refusal(call, bucket, Need.READ, asked));
    }
  }

  /**
   * Finds the bucket of a call whose permissions depend on its body, such as DeleteObjects and
   * PutObjectTagging, and performs the checks that do not need the body. For general purpose
   * buckets these are minimal, so callers <em>must</em> check each key with {@link #permits} or
   * {@link #authorize} afterwards. Fails with NoSuchBucket or AccessDenied.
   */
  public CompletionStage<Bucket> authorizeKeysLater(S3Call call, Need need) {
    var span = Span.begin(Step.AUTH);
    var authorized =
        find(call, call.request().bucket().orElseThrow(Access::noBucket))
            .thenApply(
                bucket -> {
                  Refusal.raise(
                      switch (bucket.kind()) {
                        case DIRECTORY -> refusal(call, bucket, need, Action.of("", ""));
                        case GENERAL_PURPOSE -> general.earlyRefusal(call, bucket);
                      });
                  RequestPayment.require(call, bucket);
                  ExpectedOwner.OF_BUCKET.require(call, bucket);
                  return bucket;
                });
    return span.until(authorized);
  }

  /**
   * Directs a call to the source of its copy, which may be an access point. Fails with
   * NoSuchAccessPoint.
   */
  public S3Call toSource(S3Call call, String source) {
    return call.with(points.toSource(call.request(), source));
  }

  /**
   * Finds the source bucket of a copy and authorizes the caller to read the source object.
   *
   * @param call as returned by {@link #toSource}
   */
  public CompletionStage<Bucket> authorizeSource(
      S3Call call, String source, String key, Optional<String> versionId, String action) {
    boolean through = call.request().via().isPresent();
    var bucket = through ? call.request().bucket().orElse(source) : source;
    var target = new Target(bucket, key, versionId, ExpectedOwner.OF_SOURCE);
    return authorize(call, target, action, Need.READ, Optional.empty());
  }

  /**
   * Whether the caller may perform {@code action} on a key, for operations with keys in their body.
   *
   * @param key empty for the bucket itself
   */
  public boolean permits(S3Call call, Bucket bucket, String key, String action, Need need) {
    return permits(call, bucket, key, call.request().query().first("versionId"), action, need);
  }

  /**
   * Whether the caller may perform {@code action} on a version of an object.
   *
   * @param versionId empty for the latest
   */
  public boolean permits(
      S3Call call,
      Bucket bucket,
      String key,
      Optional<String> versionId,
      String action,
      Need need) {
    var asked = new Action(action, key, versionId, Optional.empty(), Existing.NONE);
    return refusal(call, bucket, need, asked).isEmpty();
  }

  /**
   * Authorizes an answer with checksums. They confirm a guess of the content, so under a KMS key
   * they are only for those who may decrypt, as on AWS. Fails with KmsException.
   */
  public CompletionStage<Void> authorizeChecksums(
      S3Call call, Bucket bucket, String key, ObjectEncryption of) {
    if (of.kmsKeyArn().isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    var context = EncryptionContexts.of(bucket, key, of);
    return keys.usable(
            of.kmsKeyArn().get(), call.caller().keyUser(bucket), Set.of("kms:Decrypt"), context)
        .thenAccept(arn -> {});
  }

  /** The further checks of a call whose bucket has been found. */
  public BucketAccess on(S3Call call, Bucket bucket) {
    return new BucketAccess(general, directory, pointAccess, call, bucket);
  }

  private Optional<Refusal> refusal(S3Call call, Bucket bucket, Need need, Action asked) {
    return on(call, bucket).refusal(need, asked);
  }

  /**
   * Finds the bucket of a call that reads or changes its configuration, and authorizes the caller.
   * For directory buckets, identity policies must allow the {@code s3express} action; for a session
   * those of its creator apply, and a read-only session cannot make changes. For general purpose
   * buckets, identity and bucket policies decide about the {@code s3} action. Fails with
   * NoSuchBucket or AccessDenied, and with NotImplemented for an expected owner of a directory
   * bucket.
   *
   * @param name the action without its service prefix, for example {@code PutBucketPolicy}
   */
  public CompletionStage<Bucket> authorizeControl(S3Call call, String name) {
    return authorizeControl(call, name, BucketCreation.NONE);
  }

  /**
   * Authorizes a change of a bucket's tags.
   *
   * @param given the tags that the request adds or removes
   */
  public CompletionStage<Bucket> authorizeControl(S3Call call, String name, BucketCreation given) {
    var wanted = call.request().bucket().orElseThrow(Access::noBucket);
    DirectoryBucketAccess.requireOwnSession(call, wanted, name);
    var span = Span.begin(Step.AUTH);
    var authorized =
        find(call, wanted)
            .thenApply(
                bucket -> {
                  on(call, bucket).requireControl(name, S3CallContext.Subject.of(given));
                  switch (bucket.kind()) {
                    case DIRECTORY -> requireNoExpectedOwner(call);
                    case GENERAL_PURPOSE -> ExpectedOwner.OF_BUCKET.require(call, bucket);
                  }
                  return bucket;
                });
    return span.until(authorized);
  }

  /** Authorizes an action by identity policies only, such as the listing of buckets. */
  public void authorizeIdentity(S3Call call, String action, String resource) {
    // Policies written for AWS use this ARN for all buckets.
    var about = action.startsWith("s3:") && resource.equals("*") ? S3Table.ALL_BUCKETS : resource;
    authorizeCreation(call, action, about, Optional.of(BucketCreation.NONE));
  }

  /**
   * Authorizes CreateBucket: once before its body is read, and again with the body's parameters.
   *
   * @param creation empty before the body is read
   */
  public void authorizeCreation(
      S3Call call, String action, String resource, Optional<BucketCreation> creation) {
    var name = action.substring(action.indexOf(':') + 1);
    call.request()
        .bucket()
        .ifPresent(bucket -> DirectoryBucketAccess.requireOwnSession(call, bucket, name));
    var subject = creation.map(S3CallContext.Subject::of).orElse(S3CallContext.Subject.NONE);
    Refusal.raise(pointAccess.ownRefusal(call, action, resource, PolicyResource.NONE, subject));
  }

  /**
   * Authorizes an action on an access point of the caller's account, which need not exist.
   *
   * @param name the action without its service prefix
   * @param given the tags that the request adds or removes
   */
  public void authorizeAccessPoint(S3Call call, String name, String arn, BucketCreation given) {
    var action = (arn.startsWith("arn:aws:s3express:") ? "s3express:" : "s3:") + name;
    var resource =
        points
            .ofArn(arn)
            .map(point -> PolicyResource.of(point, Map.of()))
            .orElseGet(() -> PolicyResource.ofNewPoint(call.caller().principal().account(), arn));
    Refusal.raise(
        pointAccess.ownRefusal(call, action, arn, resource, S3CallContext.Subject.of(given)));
  }

  /**
   * Authorizes an action on a job of the caller's account, which need not exist.
   *
   * @param name the action without its service prefix
   */
  public void authorizeJob(S3Call call, String name, String arn, JobAccess job) {
    var resource =
        new PolicyResource(
            Optional.of(call.caller().principal().account()),
            job.tags(),
            Map.of(),
            Optional.empty(),
            Map.of());
    Refusal.raise(
        pointAccess.ownRefusal(call, "s3:" + name, arn, resource, S3CallContext.Subject.of(job)));
  }

  /**
   * Whether BlockPublicPolicy is in force for an access point: by its own setting, or by that of a
   * bucket of the same account.
   */
  public CompletionStage<Boolean> blocksPublicPolicy(AccessPoint point) {
    return PublicAccess.blocksPolicy(point, buckets);
  }

  /** Whether the caller may create a session with the given mode for the bucket. */
  public boolean mayOpenSession(S3Call call, Bucket bucket, SessionTicket.Mode mode) {
    return directory.sessionRefusal(call, bucket, mode).isEmpty();
  }

  /**
   * Whether the caller may read or change any part of a directory bucket's configuration, and no
   * policy explicitly denies it sessions.
   */
  public boolean mayControl(S3Call call, Bucket bucket) {
    return directory.mayControl(call, bucket);
  }

  /**
   * Rejects {@code x-amz-expected-bucket-owner}, which Coffer does not support for directory
   * buckets.
   */
  public static void requireNoExpectedOwner(S3Call call) {
    if (ExpectedOwner.OF_BUCKET.isIn(call)) {
      throw new S3Exception(
          S3Error.NotImplemented, "This bucket does not support x-amz-expected-bucket-owner");
    }
  }

  private CompletionStage<Bucket> find(S3Call call, String name) {
    return RequestScope.keep(buckets.find(name))
        .thenApply(
            looked -> {
              var found = looked.map(HeldBuckets.of(call.request())::shared);
              found.ifPresent(call.found());
              return found.orElseThrow(
                  () ->
                      new S3Exception(
                          S3Error.NoSuchBucket,
                          S3Error.NoSuchBucket.message(),
                          Map.of("BucketName", name)));
            });
  }

  private static S3Exception noBucket() {
    return new S3Exception(S3Error.InvalidRequest, "The request names no bucket.");
  }
}
