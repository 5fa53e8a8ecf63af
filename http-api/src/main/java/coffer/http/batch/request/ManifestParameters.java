package coffer.http.batch.request;

import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.job.Destination;
import coffer.store.job.Manifest;
import coffer.store.job.Manifest.Field;
import coffer.store.job.ObjectFilter;
import coffer.store.text.XmlElement;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The reading of {@code Manifest} and {@code ManifestGenerator}. */
final class ManifestParameters {
  private static final Members NO_FILTER = new Members(new XmlElement("Filter", "", List.of()));

  private ManifestParameters() {}

  static Manifest stored(Members manifest) {
    var spec = manifest.get("Spec");
    var location = location(manifest.get("Location"));
    var fields = spec.texts("Fields").stream().map(Field::valueOf).toList();
    if (spec.text("Format").orElseThrow().startsWith("S3InventoryReport")) {
      if (!fields.isEmpty()) {
        throw Members.invalid("An inventory report names its own Fields.");
      }
      return new Manifest.Inventory(location);
    }
    if (!fields.isEmpty() && !Field.nameOneObject(fields)) {
      throw Members.invalid("Fields must have Bucket and Key once, and VersionId at most once.");
    }
    return new Manifest.Csv(location, fields);
  }

  private static Manifest.Location location(Members location) {
    var arn = location.text("ObjectArn").orElseThrow();
    int slash = arn.indexOf('/');
    if (slash < 0 || slash == arn.length() - 1) {
      throw Members.invalid("ObjectArn must name an object, as in arn:aws:s3:::BUCKET/KEY.");
    }
    return new Manifest.Location(
        Members.generalPurpose("ObjectArn", arn.substring(0, slash)),
        ObjectKeys.check(arn.substring(slash + 1)),
        location.text("ObjectVersionId", 2000),
        EntityTags.bare(location.text("ETag", 1024).orElseThrow()));
  }

  static Manifest generated(Members generator, JobOperation operation) {
    var output = generator.child("ManifestOutputLocation").map(ManifestParameters::output);
    boolean saved = generator.isOn("EnableManifestOutput");
    if (saved && output.isEmpty()) {
      throw Members.invalid("EnableManifestOutput needs a ManifestOutputLocation.");
    }
    // Copies of several versions would overwrite each other in any order.
    boolean allVersions = !(operation instanceof JobOperation.Copy);
    var source =
        generator
            .directoryBucket("SourceBucket")
            .filter(_ -> operation instanceof JobOperation.Reencrypt)
            .orElseGet(() -> generator.bucket("SourceBucket"));
    return new Manifest.Generated(
        source,
        generator.account("ExpectedBucketOwner"),
        allVersions,
        filter(generator.child("Filter").orElse(NO_FILTER)),
        output.filter(_ -> saved));
  }

  private static Destination output(Members output) {
    var encryption =
        output.list("ManifestEncryption").stream()
            .findFirst()
            .map(
                kind ->
                    kind.text("KeyId", 2000)
                        .map(
                            key ->
                                Map.of(
                                    EncryptionHeaders.ALGORITHM,
                                    SseAlgorithm.AWS_KMS.wireName(),
                                    EncryptionHeaders.KEY_ID,
                                    key))
                        .orElse(
                            Map.of(EncryptionHeaders.ALGORITHM, SseAlgorithm.AES256.wireName())));
    return new Destination(
        output.bucket("Bucket"),
        output.account("ExpectedManifestBucketOwner"),
        output.text("ManifestPrefix", 512).orElse(""),
        encryption.orElse(Map.of()));
  }

  private static ObjectFilter filter(Members filter) {
    var names = filter.child("KeyNameConstraint").orElse(NO_FILTER);
    return new ObjectFilter(
        filter.time("CreatedAfter"),
        filter.time("CreatedBefore"),
        size(filter, "ObjectSizeGreaterThanBytes"),
        size(filter, "ObjectSizeLessThanBytes"),
        parts(names, "MatchAnyPrefix"),
        parts(names, "MatchAnySuffix"),
        parts(names, "MatchAnySubstring"),
        alternatives(filter, "MatchAnyStorageClass"),
        filter.flag("EligibleForReplication"),
        alternatives(filter, "ObjectReplicationStatuses"),
        filter
            .child("MatchAnyObjectEncryption")
            .map(list -> encryption(list.list("ObjectEncryption").getFirst())));
  }

  private static OptionalLong size(Members filter, String name) {
    return filter.text(name).stream().mapToLong(Long::parseLong).findFirst();
  }

  /** An empty list, as from a script that found nothing, would select the whole bucket. */
  private static List<String> alternatives(Members filter, String list) {
    var texts = filter.texts(list);
    if (texts.isEmpty() && filter.has(list)) {
      throw Members.invalid(list + " is empty. Leave it out to match all objects.");
    }
    return texts;
  }

  /** An empty text would match every key. */
  private static List<String> parts(Members names, String list) {
    var texts = alternatives(names, list);
    if (texts.stream().anyMatch(text -> text.isEmpty() || text.length() > 1024)) {
      throw Members.invalid("Each text of " + list + " must have 1 to 1024 characters.");
    }
    return texts;
  }

  private static ObjectFilter.Encryption encryption(Members kind) {
    return new ObjectFilter.Encryption(
        ObjectFilter.Kind.valueOf(kind.element().name().replace('-', '_')),
        kind.keyArn("KmsKeyArn"),
        kind.flag("BucketKeyEnabled"));
  }
}
