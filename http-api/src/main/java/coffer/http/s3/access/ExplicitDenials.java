package coffer.http.s3.access;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.GeneralPurposeAccess.Action;
import coffer.http.s3.access.GeneralPurposeAccess.Existing;
import coffer.store.bucket.Bucket;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The Deny statements against what Coffer's own operations do on the way. Their own actions, such
 * as {@code s3:ReplicateTags}, allow these effects, but a Deny of the usual action for one still
 * wins.
 *
 * <p>Only the index knows whether a write has such an effect. So a denial goes along with the
 * write, as the message of the AccessDenied that it may end in.
 */
public final class ExplicitDenials {
  private static final List<String> PUT_TAGS =
      List.of("s3:PutObjectVersionTagging", "s3:PutObjectTagging");
  private static final List<String> DELETE_TAGS =
      List.of("s3:DeleteObjectVersionTagging", "s3:DeleteObjectTagging");
  private static final List<String> LIST_TAGS =
      List.of("s3:GetObjectVersionTagging", "s3:GetObjectTagging", "s3:ImportObject");
  private static final List<String> LIST_LOCK =
      List.of("s3:GetObjectRetention", "s3:GetObjectLegalHold");

  private final GeneralPurposeAccess general;
  private final S3Call call;
  private final Bucket bucket;

  ExplicitDenials(GeneralPurposeAccess general, S3Call call, Bucket bucket) {
    this.general = general;
    this.call = call;
    this.bucket = bucket;
  }

  /** Why the caller must not destroy a version. */
  public Optional<String> ofDeletion(String key, String versionId) {
    return first(List.of("s3:DeleteObjectVersion"), key, versionId, Existing.NONE)
        .map(ExplicitDenials::message);
  }

  /** Why the caller must not give a version the retention in the request's headers, or none. */
  public Optional<String> ofRetention(String key, String versionId) {
    return first(List.of("s3:PutObjectRetention"), key, versionId, Existing.NONE)
        .map(ExplicitDenials::message);
  }

  /**
   * Why the caller must not give a version the tags in the request's header.
   *
   * @param removesAll whether the request has none
   */
  public CompletionStage<Optional<String>> ofTagging(
      String key, String versionId, boolean removesAll) {
    return general
        .existing(call, bucket, key, Optional.of(versionId), PUT_TAGS.getFirst())
        .thenApply(
            existing ->
                first(PUT_TAGS, key, versionId, existing)
                    .or(() -> first(removesAll ? DELETE_TAGS : List.of(), key, versionId, existing))
                    .map(ExplicitDenials::message));
  }

  /** Whether a listing must not tell the tags and the lock of a version, or that it has none. */
  public boolean hidesState(ObjectInfo version, String versionId) {
    var existing = new Existing(TagSet.of(version), Optional.empty());
    return first(LIST_TAGS, version.key(), versionId, existing).isPresent()
        || (ObjectLockConfiguration.isOn(bucket)
            && first(LIST_LOCK, version.key(), versionId, existing).isPresent());
  }

  private Optional<Refusal> first(
      List<String> actions, String key, String versionId, Existing existing) {
    for (var action : actions) {
      var asked = new Action(action, key, Optional.of(versionId), Optional.empty(), existing);
      var denial = general.explicitDenial(call, bucket, asked);
      if (denial.isPresent()) {
        return denial;
      }
    }
    return Optional.empty();
  }

  private static String message(Refusal refusal) {
    return refusal.words().get();
  }
}
