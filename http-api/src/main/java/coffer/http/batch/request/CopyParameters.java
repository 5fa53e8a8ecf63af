package coffer.http.batch.request;

import coffer.http.s3.acl.RequestedAcl;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EncodedWords;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.header.StorageClasses;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.lock.ObjectLock;
import coffer.store.object.TagSet;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The translation of {@code S3PutObjectCopy} into the headers of CopyObject. */
final class CopyParameters {

  private static final Pattern HEADER_NAME = Pattern.compile("[-!#$%&'*+.^_`|~0-9A-Za-z]+");
  private static final Pattern GRANTEE = Pattern.compile("[^\",]+");

  private static final List<String> NOT_IN_DIRECTORIES =
      List.of(
          "CannedAccessControlList",
          "RedirectLocation",
          "StorageClass",
          "ObjectLockLegalHoldStatus",
          "ObjectLockMode");

  private static final Map<String, String> SYSTEM_METADATA =
      Map.of(
          "CacheControl", "cache-control",
          "ContentDisposition", "content-disposition",
          "ContentEncoding", "content-encoding",
          "ContentLanguage", "content-language",
          "ContentType", "content-type");

  private final Members copy;
  private final Map<String, String> headers = new LinkedHashMap<>();

  private CopyParameters(Members copy) {
    this.copy = copy;
  }

  static JobOperation.Copy read(Members copy) {
    var arn = copy.text("TargetResource").orElseThrow();
    var ofDirectory = copy.directoryBucket("TargetResource");
    boolean directory = ofDirectory.isPresent();
    var bucket = ofDirectory.orElseGet(() -> copy.bucket("TargetResource"));
    var parameters = new CopyParameters(copy);
    if (directory) {
      parameters.requireFitForDirectory();
    }
    parameters.metadata();
    parameters.tags();
    parameters.encryption(directory);
    parameters.acl();
    parameters.lock();
    parameters.others();
    var prefix = copy.text("TargetKeyPrefix", 1024).map(given -> given + "/").orElse("");
    return new JobOperation.Copy(bucket, arn, prefix, parameters.headers);
  }

  private void requireFitForDirectory() {
    var given =
        NOT_IN_DIRECTORIES.stream()
            .filter(copy::has)
            .findFirst()
            .or(() -> Optional.of("AccessControlGrants").filter(this::hasElements))
            .or(() -> Optional.of("NewObjectTagging").filter(this::hasElements))
            .or(() -> Optional.of("BucketKeyEnabled").filter(copy::isOn));
    if (given.isPresent()) {
      throw Members.invalid("Copies to a directory bucket do not support " + given.get() + ".");
    }
  }

  private boolean hasElements(String list) {
    return !copy.list(list).isEmpty();
  }

  /** NewObjectMetadata that only chooses the encryption does not drop the objects' metadata. */
  private void metadata() {
    var given = copy.child("NewObjectMetadata");
    given.ifPresent(this::newMetadata);
    boolean replaces =
        !headers.isEmpty() || given.filter(metadata -> !metadata.has("SSEAlgorithm")).isPresent();
    var directive = copy.text("MetadataDirective").orElse(replaces ? "REPLACE" : "COPY");
    if (directive.equals("COPY") && !headers.isEmpty()) {
      throw Members.invalid("With MetadataDirective COPY, NewObjectMetadata would have no effect.");
    }
    headers.put("x-amz-metadata-directive", directive);
  }

  private void newMetadata(Members metadata) {
    if (metadata.isOn("RequesterCharged")) {
      throw JobSchema.unsupported("RequesterCharged");
    }
    var user = new LinkedHashMap<String, String>();
    for (var entry : metadata.list("UserMetadata")) {
      var name =
          entry.text("key", HEADER_NAME, "the name of a header in UserMetadata").orElseThrow();
      var value = entry.text("value").orElseThrow();
      if (user.put(ObjectHeaders.METADATA_PREFIX + name.toLowerCase(Locale.ROOT), value) != null) {
        throw Members.invalid("UserMetadata has the key " + name + " twice.");
      }
    }
    ObjectHeaders.checkSize(user);
    user.forEach(
        (name, value) ->
            headers.put(name, EncodedWords.survives(value) ? value : EncodedWords.asWord(value)));
    SYSTEM_METADATA.forEach((member, header) -> put(header, metadata.text(member, 1024)));
    put("expires", metadata.time("HttpExpiresDate").map(HttpDates::header));
  }

  private void tags() {
    copy.child("NewObjectTagging")
        .map(set -> TagSet.of(set.element(), TagSet.OF_OBJECT_MAX))
        .ifPresent(
            tags -> {
              headers.put("x-amz-tagging-directive", "REPLACE");
              put(TagSet.HEADER, Optional.of(tags.header()).filter(text -> !text.isEmpty()));
            });
  }

  private void encryption(boolean directory) {
    var key = copy.text("SSEAwsKmsKeyId", 2000);
    var algorithm =
        copy.child("NewObjectMetadata")
            .flatMap(metadata -> metadata.text("SSEAlgorithm"))
            .or(() -> key.map(_ -> "KMS"))
            .map(name -> name.equals("KMS") ? SseAlgorithm.AWS_KMS : SseAlgorithm.AES256);
    if (key.isPresent() && algorithm.orElseThrow() == SseAlgorithm.AES256) {
      throw Members.invalid("SSEAwsKmsKeyId needs the SSEAlgorithm KMS.");
    }
    put(EncryptionHeaders.ALGORITHM, algorithm.map(SseAlgorithm::wireName));
    put(EncryptionHeaders.KEY_ID, key);
    if (!directory) {
      put(EncryptionHeaders.BUCKET_KEY, copy.text("BucketKeyEnabled"));
    }
  }

  private void acl() {
    if (copy.has("CannedAccessControlList") && hasElements("AccessControlGrants")) {
      throw Members.invalid("A copy has CannedAccessControlList or AccessControlGrants, not both.");
    }
    put(RequestedAcl.CANNED, copy.text("CannedAccessControlList"));
    for (var grant : copy.list("AccessControlGrants")) {
      var grantee = grant.get("Grantee");
      var permission = grant.text("Permission").orElseThrow();
      headers.merge(
          RequestedAcl.GRANTS + permission.toLowerCase(Locale.ROOT).replace('_', '-'),
          "%s=\"%s\""
              .formatted(
                  grantee.text("TypeIdentifier").orElseThrow(),
                  grantee.text("Identifier", GRANTEE, "one grantee").orElseThrow()),
          (earlier, later) -> earlier + ", " + later);
    }
  }

  private void lock() {
    if (copy.has("ObjectLockMode") != copy.has("ObjectLockRetainUntilDate")) {
      throw Members.invalid("A copy has ObjectLockMode and ObjectLockRetainUntilDate, or neither.");
    }
    put(ObjectLock.LEGAL_HOLD, copy.text("ObjectLockLegalHoldStatus"));
    put(ObjectLock.MODE, copy.text("ObjectLockMode"));
    put(ObjectLock.RETAIN_UNTIL, copy.time("ObjectLockRetainUntilDate").map(Instant::toString));
  }

  private void others() {
    var storageClass = copy.text("StorageClass");
    if (storageClass.filter(name -> !StorageClasses.isOfGeneralPurpose(name)).isPresent()) {
      throw JobSchema.unsupported("the StorageClass " + storageClass.get());
    }
    put(StorageClasses.HEADER, storageClass);
    put(ObjectHeaders.WEBSITE_REDIRECT, copy.text("RedirectLocation", 2048));
    put(ChecksumHeaders.ALGORITHM, copy.text("ChecksumAlgorithm"));
    put(
        "x-amz-copy-source-if-modified-since",
        copy.time("ModifiedSinceConstraint").map(HttpDates::header));
    put(
        "x-amz-copy-source-if-unmodified-since",
        copy.time("UnModifiedSinceConstraint").map(HttpDates::header));
    if (copy.isOn("RequesterPays")) {
      headers.put("x-amz-request-payer", "requester");
    }
  }

  private void put(String header, Optional<String> value) {
    value.ifPresent(given -> headers.put(header, given));
  }
}
