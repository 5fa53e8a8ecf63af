package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.acl.RequestedAcl;
import coffer.store.acl.Acl;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.identity.CanonicalId;
import java.util.LinkedHashMap;
import java.util.Map;

/** The owner and the ACL of new objects. */
public final class RequestAcl {
  private RequestAcl() {}

  /**
   * Returns the headers to store with a new object: {@code kept}, and its ACL unless that is the
   * default. Fails like {@link RequestedAcl#of}, and with AccessDenied if the caller may not choose
   * the ACL, or if it is public and the bucket or access point blocks that.
   */
  public static Map<String, String> add(
      Access access, S3Call call, Bucket bucket, String key, Map<String, String> kept) {
    if (!ObjectOwnership.hasAcls(bucket)) {
      return kept;
    }
    var asked = RequestedAcl.of(call.request().headers());
    var bucketOwner = CanonicalId.of(bucket.account());
    boolean given =
        ObjectOwnership.of(bucket) == ObjectOwnership.BUCKET_OWNER_PREFERRED
            && asked.filter(RequestedAcl::isBucketOwnerFullControl).isPresent();
    var owner = given ? bucketOwner : Acl.idOf(call.caller().principal());
    var acl = asked.map(one -> one.of(owner, bucketOwner)).orElseGet(() -> Acl.ofOwner(owner));
    if (asked.isPresent()) {
      access.on(call, bucket).requireChosenAcl(key, acl);
    }
    if (BucketAcl.isStandard(bucket, acl)) {
      return kept;
    }
    var all = new LinkedHashMap<>(kept);
    all.put(Acl.HEADER, acl.text());
    return all;
  }
}
