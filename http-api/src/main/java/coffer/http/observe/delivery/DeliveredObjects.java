package coffer.http.observe.delivery;

import coffer.http.auth.Caller;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.DeliveryAccess;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.EtagRules;
import coffer.http.wire.Headers;
import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.Body;
import coffer.store.object.Expiry;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Requester;
import coffer.store.object.WriteCondition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The objects that Coffer writes to buckets in place of an AWS service. They are encrypted as the
 * default of the bucket or the configuration of the delivery says, under a key that the service may
 * use.
 */
public final class DeliveredObjects {
  private final Objects objects;
  private final EncryptionDecider encryption;
  private final DeliveryAccess access = new DeliveryAccess();

  public DeliveredObjects(Objects objects, EncryptionDecider encryption) {
    this.objects = objects;
    this.encryption = encryption;
  }

  /**
   * The origin of a delivery.
   *
   * @param service in whose place Coffer writes, see {@link DeliveryAccess}
   * @param bucketArn of the bucket that the content is about
   * @param account that owns it
   */
  public record Origin(String service, String bucketArn, String account) {}

  /** Registers a listener to what lifecycle rules do. */
  void onExpiry(Consumer<Expiry> listener) {
    objects.onExpiry(listener);
  }

  /**
   * Stores an object. Fails with AccessDenied if the bucket does not allow the service to do so.
   *
   * @param stored the headers to store with it
   * @param encryptionHeaders as PutObject has them, in lower case; empty for the bucket's default
   */
  public CompletionStage<ObjectInfo> store(
      Bucket target,
      String key,
      Map<String, String> stored,
      Map<String, String> encryptionHeaders,
      Body body,
      Origin origin) {
    var service = access.principal(target, origin.service(), origin.bucketArn(), origin.account());
    if (target.kind() == BucketKind.DIRECTORY
        || !access.permits(target, key, service, encryptionHeaders)) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "Bucket "
              + target.name()
              + " does not allow s3:PutObject to the service "
              + origin.service());
    }
    var headers = new HashMap<String, List<String>>();
    encryptionHeaders.forEach((name, value) -> headers.put(name, List.of(value)));
    var caller = new Caller.Iam(service, "", "s3");
    return encryption
        .forWrite(target, key, caller, new Headers(headers), Optional.empty())
        .thenCompose(
            how ->
                objects.put(
                    new Objects.Put(
                        target,
                        key,
                        stored,
                        how,
                        EtagRules.of(target, how),
                        WriteCondition.NONE,
                        body,
                        Requester.of(keyUser(service, how)))));
  }

  /** The policy of {@code aws/s3} cannot name a service, but allows everyone in the account. */
  private Principal keyUser(Principal service, ObjectEncryption how) {
    return encryption.usesManagedKey(how) ? Principal.service(service.account()) : service;
  }
}
