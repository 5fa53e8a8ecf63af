package coffer.http.s3.access;

import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTicket;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.access.GeneralPurposeAccess.Action;
import coffer.http.s3.access.GeneralPurposeAccess.Existing;
import coffer.http.s3.access.S3CallContext.Subject;
import coffer.policy.Steps;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.util.List;
import java.util.Optional;

/**
 * The further permissions that a call needs in its bucket: for the keys in its body, and for the
 * tags, ACL and lock of a new object. Each check fails with AccessDenied and the reason.
 */
public final class BucketAccess {
  private static final String IF_MATCH = "if-match";

  private final GeneralPurposeAccess general;
  private final DirectoryBucketAccess directory;
  private final AccessPointAccess points;
  private final S3Call call;
  private final Bucket bucket;

  BucketAccess(
      GeneralPurposeAccess general,
      DirectoryBucketAccess directory,
      AccessPointAccess points,
      S3Call call,
      Bucket bucket) {
    this.general = general;
    this.directory = directory;
    this.points = points;
    this.call = call;
    this.bucket = bucket;
  }

  /** The Deny statements that imports and replicas obey, in a general purpose bucket. */
  public ExplicitDenials denials() {
    return new ExplicitDenials(general, call, bucket);
  }

  /** Requires an action that writes to a key, such as {@code s3:PutObjectRetention}. */
  public void requireWrite(String action, String key) {
    Refusal.raise(refusal(Need.WRITE, Action.of(action, key)));
  }

  /**
   * Requires the deletion of one entry of DeleteObjects.
   *
   * @param etag the condition of the entry, which policies see as {@code s3:if-match}
   */
  public void requireDeletion(String key, Optional<String> versionId, Optional<String> etag) {
    var action = versionId.isPresent() ? "s3:DeleteObjectVersion" : "s3:DeleteObject";
    var request = call.request();
    if (request.facts().policySteps() > Steps.OF_REQUEST_MAX) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "The policies take too much work to evaluate for this many keys. Send fewer.");
    }
    var entry =
        etag.map(tag -> call.with(request.with(request.headers().with(IF_MATCH, tag))))
            .orElse(call);
    var asked = new Action(action, key, versionId, Optional.empty(), Existing.NONE);
    Refusal.raise(refusal(entry, Need.WRITE, asked));
  }

  /**
   * Requires reading the tags of the source of a copy.
   *
   * @param versionId the version that the request names
   */
  public void requireTagsOf(ObjectInfo source, Optional<String> versionId) {
    Refusal.raise(tagsRefusal(source, versionId));
  }

  /** Whether {@link #requireTagsOf} would succeed. */
  public boolean permitsTagsOf(ObjectInfo object, Optional<String> versionId) {
    return tagsRefusal(object, versionId).isEmpty();
  }

  private Optional<Refusal> tagsRefusal(ObjectInfo source, Optional<String> versionId) {
    var tagged = new Existing(TagSet.of(source), Optional.empty());
    var action = versionId.isPresent() ? "s3:GetObjectVersionTagging" : "s3:GetObjectTagging";
    var asked = new Action(action, source.key(), versionId, Optional.empty(), tagged);
    return refusal(Need.READ, asked);
  }

  /**
   * Why the caller may not do something to a version in a general purpose bucket.
   *
   * @param version empty if its tags do not matter
   * @param isImplied whether another permission includes the action, so that only a Deny counts
   */
  public Optional<String> refusalOf(
      String action, String key, Optional<ObjectInfo> version, boolean isImplied) {
    var tagged = new Existing(version.map(TagSet::of).orElse(TagSet.NONE), Optional.empty());
    var asked =
        new Action(action, key, version.flatMap(ObjectInfo::versionId), Optional.empty(), tagged);
    return general
        .explicitDenial(call, bucket, asked)
        .or(() -> isImplied ? Optional.empty() : general.refusal(call, bucket, asked))
        .map(refusal -> refusal.words().get());
  }

  /** Requires giving a new object the tags that it takes over from the source of a copy. */
  public void requireTagging(String key, TagSet tags) {
    var asked =
        new Action("s3:PutObjectTagging", key, Optional.empty(), Optional.of(tags), Existing.NONE);
    Refusal.raise(refusal(Need.WRITE, asked));
  }

  /** Requires choosing the ACL of a new object, and that it is not blocked. */
  public void requireChosenAcl(String key, Acl acl) {
    Refusal.raise(chosenAclRefusal(key));
    requireNotBlocked("s3:PutObject", key, acl);
  }

  /** Fails if the ACL of an object is public, and the bucket or the access point blocks that. */
  public void requireNotBlocked(String action, String key, Acl acl) {
    if (acl.isPublic() && points.block(call, bucket).blockPublicAcls()) {
      throw PublicAccess.blockedAcl(call, action, bucket.arn() + "/" + key, bucket);
    }
  }

  /**
   * The error that a caller who may not list the bucket gets in place of that for a missing key.
   */
  public Optional<S3Exception> listingDenial() {
    return refusal(Need.READ, Action.of("s3:ListBucket", "")).map(Refusal::exception);
  }

  /** The error for a caller who may not create a session with the given mode. */
  public S3Exception sessionDenial(SessionTicket.Mode mode) {
    return directory
        .sessionRefusal(call, bucket, mode)
        .map(Refusal::exception)
        .orElseGet(() -> new S3Exception(S3Error.AccessDenied));
  }

  /** Requires the configuration of an inventory with the given optional fields. */
  public void requireInventory(List<String> fields) {
    requireControl("PutInventoryConfiguration", Subject.ofInventory(fields));
  }

  /**
   * @param name the action without its service prefix
   */
  void requireControl(String name, Subject given) {
    Refusal.raise(
        switch (bucket.kind()) {
          case DIRECTORY -> directory.controlRefusal(call, bucket, "s3express:" + name, given);
          case GENERAL_PURPOSE -> general.controlRefusal(call, bucket, "s3:" + name, given);
        });
  }

  Optional<Refusal> chosenAclRefusal(String key) {
    return general.chosenAclRefusal(call, bucket, key);
  }

  Optional<Refusal> refusal(Need need, Action asked) {
    return refusal(call, need, asked);
  }

  private Optional<Refusal> refusal(S3Call of, Need need, Action asked) {
    return switch (bucket.kind()) {
      case DIRECTORY ->
          directory
              .refusal(of, bucket, need)
              .or(() -> Refusal.unless(points.inScope(of, bucket, asked.action(), asked.key())));
      case GENERAL_PURPOSE -> general.refusal(of, bucket, asked);
    };
  }
}
