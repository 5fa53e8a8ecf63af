package coffer.http.observe.inventory;

import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.StorageClasses;
import coffer.http.s3.header.XmlDates;
import coffer.store.bucket.Bucket;
import coffer.store.identity.CanonicalId;
import coffer.store.lock.ObjectLock;
import coffer.store.object.LifecycleRules;
import coffer.store.object.ObjectInfo;
import coffer.store.replication.ReplicationState;

/**
 * The optional fields of inventory reports, in the order of their columns. See the AWS page "Amazon
 * S3 Inventory list". Values of features that Coffer does not have are empty.
 */
enum InventoryField {
  Size,
  LastModifiedDate,
  ETag,
  StorageClass,
  IsMultipartUploaded,
  ReplicationStatus,
  EncryptionStatus,
  ObjectLockRetainUntilDate,
  ObjectLockMode,
  ObjectLockLegalHoldStatus,
  IntelligentTieringAccessTier,
  BucketKeyStatus,
  ChecksumAlgorithm,
  ObjectOwner,
  LifecycleExpirationDate;

  String of(Bucket bucket, ObjectInfo object) {
    return switch (this) {
      case Size -> Long.toString(object.size());
      case LastModifiedDate -> XmlDates.millis(object.lastModified());
      case ETag -> object.etag();
      case StorageClass -> StorageClasses.of(bucket, object.headers());
      case IsMultipartUploaded ->
          Boolean.toString(!object.parts().isEmpty() || object.etag().indexOf('-') > 0);
      case ReplicationStatus -> ReplicationState.of(object).status().map(Enum::name).orElse("");
      case IntelligentTieringAccessTier -> "";
      case EncryptionStatus ->
          switch (object.encryption().algorithm()) {
            case AES256 -> "SSE-S3";
            case AWS_KMS -> "SSE-KMS";
            case AWS_KMS_DSSE -> "DSSE-KMS";
            case CUSTOMER -> "SSE-C";
          };
      case ObjectLockRetainUntilDate ->
          ObjectLock.of(object.headers())
              .retention()
              .map(kept -> XmlDates.millis(kept.until()))
              .orElse("");
      case ObjectLockMode ->
          ObjectLock.of(object.headers()).retention().map(kept -> kept.mode().name()).orElse("");
      case ObjectLockLegalHoldStatus ->
          ObjectLock.of(object.headers()).legalHold().map(on -> on ? "ON" : "OFF").orElse("");
      case BucketKeyStatus ->
          switch (object.encryption().algorithm()) {
            case AWS_KMS -> object.encryption().bucketKey() ? "ENABLED" : "DISABLED";
            case AES256, AWS_KMS_DSSE, CUSTOMER -> "";
          };
      case ChecksumAlgorithm -> object.checksum().map(sum -> sum.algorithm().name()).orElse("");
      case ObjectOwner -> CanonicalId.of(bucket.account());
      case LifecycleExpirationDate ->
          LifecycleHeaders.expirationDate(LifecycleRules.of(bucket), object)
              .map(XmlDates::millis)
              .orElse("");
    };
  }
}
