package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.configuration.InventoryConfiguration;
import coffer.http.s3.configuration.RuleParsing;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import coffer.store.text.XmlWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** The operations on the inventory configurations of a bucket, which may have several. */
public final class InventoryOperation implements S3Operation {
  /** Fewer than the 1,000 of S3, since every request carries the configuration of its bucket. */
  static final int CONFIGURATIONS_MAX = 50;

  private static final int PAGE = 100;
  private static final int BODY_BYTES_MAX = 16 * 1024;
  private static final int PREFIX_CHARS_MAX = 512;
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");
  private static final List<String> MISSING_FIELDS =
      List.of("ObjectAccessControlList", "LifecycleExpirationDate");
  private static final List<String> DIRECTORY_FIELDS =
      List.of(
          "Size",
          "LastModifiedDate",
          "StorageClass",
          "ETag",
          "IsMultipartUploaded",
          "EncryptionStatus",
          "BucketKeyStatus",
          "ChecksumAlgorithm",
          "LifecycleExpirationDate");

  private final Access access;
  private final String action;
  private final Answer answer;

  private interface Answer {
    CompletionStage<S3Response> to(S3Call call, Bucket bucket);
  }

  private InventoryOperation(Access access, String action, Answer answer) {
    this.access = access;
    this.action = action;
    this.answer = answer;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access.authorizeControl(call, action).thenCompose(bucket -> answer.to(call, bucket));
  }

  public static InventoryOperation get(Access access, String action) {
    return new InventoryOperation(
        access,
        action,
        (call, bucket) -> {
          var id = id(call);
          return stored(bucket)
              .thenApply(
                  all -> {
                    var found =
                        all.stream()
                            .filter(one -> one.id().equals(id))
                            .findFirst()
                            .orElseThrow(() -> new S3Exception(S3Error.NoSuchConfiguration));
                    var xml = XmlWriter.document("InventoryConfiguration");
                    found.xml().children().forEach(xml::element);
                    return S3Response.xml(200, xml.bytes());
                  });
        });
  }

  public static InventoryOperation list(Access access, String action) {
    return new InventoryOperation(
        access,
        action,
        (call, bucket) -> {
          var token = call.request().query().first("continuation-token");
          return stored(bucket)
              .thenApply(
                  all -> {
                    var rest =
                        all.stream()
                            .filter(one -> one.id().compareTo(token.orElse("")) > 0)
                            .toList();
                    var page = rest.subList(0, Math.min(PAGE, rest.size()));
                    boolean more = page.size() < rest.size();
                    var xml = XmlWriter.document("ListInventoryConfigurationsResult");
                    page.forEach(one -> xml.element(one.xml()));
                    xml.text("IsTruncated", Boolean.toString(more));
                    xml.text("ContinuationToken", token);
                    xml.text(
                        "NextContinuationToken",
                        more ? Optional.of(page.getLast().id()) : Optional.<String>empty());
                    return S3Response.xml(200, xml.bytes());
                  });
        });
  }

  public static InventoryOperation delete(Buckets buckets, Access access, String action) {
    return new InventoryOperation(
        access,
        action,
        (call, bucket) -> {
          var id = id(call);
          return new BucketUpdate(buckets)
              .apply(bucket, now -> stored(now).thenApply(all -> with(now, without(all, id))))
              .thenApply(stored -> S3Response.empty(204));
        });
  }

  public static InventoryOperation put(Buckets buckets, Access access, String action) {
    return new InventoryOperation(
        access,
        action,
        (call, bucket) ->
            RequestBodies.collect(call, BODY_BYTES_MAX)
                .thenCompose(
                    body -> {
                      var asked = InventoryConfiguration.read(body);
                      check(id(call), bucket.kind(), asked);
                      access.on(call, bucket).requireInventory(asked.fields());
                      return requireTarget(buckets, asked)
                          .thenCompose(
                              there ->
                                  new BucketUpdate(buckets)
                                      .apply(
                                          bucket,
                                          now ->
                                              stored(now)
                                                  .thenApply(
                                                      all -> with(now, merged(all, asked)))));
                    })
                .thenApply(stored -> S3Response.empty(200)));
  }

  private static Bucket with(Bucket bucket, List<InventoryConfiguration> all) {
    return bucket.withDocument(InventoryConfiguration.NAME, InventoryConfiguration.document(all));
  }

  private static CompletionStage<List<InventoryConfiguration>> stored(Bucket bucket) {
    return RuleParsing.OF_NODE
        .of(InventoryConfiguration.STORED, bucket)
        .thenApply(all -> all.orElse(List.of()));
  }

  private static List<InventoryConfiguration> without(
      List<InventoryConfiguration> stored, String id) {
    var all = new ArrayList<>(stored);
    if (!all.removeIf(one -> one.id().equals(id))) {
      throw new S3Exception(S3Error.NoSuchConfiguration);
    }
    return all;
  }

  private static List<InventoryConfiguration> merged(
      List<InventoryConfiguration> stored, InventoryConfiguration asked) {
    var all = new ArrayList<>(stored);
    all.removeIf(one -> one.id().equals(asked.id()));
    if (all.size() >= CONFIGURATIONS_MAX) {
      throw new S3Exception(
          S3Error.TooManyConfigurations,
          "You are attempting to create a new configuration but have already reached the "
              + CONFIGURATIONS_MAX
              + "-configuration limit.");
    }
    all.add(asked);
    all.sort(Comparator.comparing(InventoryConfiguration::id));
    return all;
  }

  private static String id(S3Call call) {
    return call.request()
        .query()
        .first("id")
        .filter(id -> ID.matcher(id).matches())
        .orElseThrow(
            () ->
                invalid(
                    "id",
                    "The ID of the configuration must have 1 to 64 letters, digits, dots, dashes"
                        + " and underscores."));
  }

  private static void check(String id, BucketKind kind, InventoryConfiguration asked) {
    if (!asked.id().equals(id)) {
      throw invalid("Id", "The ID of the configuration is not the id of the request.");
    }
    if (!asked.target().format().equals("CSV")) {
      throw UnsupportedBucketFeatures.feature(
          "inventory reports in the format " + asked.target().format() + ": use CSV");
    }
    asked.fields().forEach(field -> check(kind, field));
    if (new HashSet<>(asked.fields()).size() < asked.fields().size()) {
      throw invalid("Field", "OptionalFields names a field twice.");
    }
    if (asked.target().prefix().length() > PREFIX_CHARS_MAX) {
      throw invalid("Prefix", "The prefix of reports is longer than 512 characters.");
    }
  }

  private static void check(BucketKind kind, String field) {
    if (kind == BucketKind.DIRECTORY && !DIRECTORY_FIELDS.contains(field)) {
      throw new S3Exception(
          S3Error.MalformedXML,
          "Inventories of directory buckets do not have the field %s. They have %s."
              .formatted(field, String.join(", ", DIRECTORY_FIELDS)));
    }
    if (kind == BucketKind.GENERAL_PURPOSE && MISSING_FIELDS.contains(field)) {
      throw UnsupportedBucketFeatures.feature("the inventory field " + field);
    }
  }

  /** The policy of the bucket is checked when a report is written, as on AWS. */
  private static CompletionStage<Bucket> requireTarget(
      Buckets buckets, InventoryConfiguration asked) {
    var target = asked.target();
    var name = target.bucket().orElseThrow(() -> invalid("Bucket", "Invalid bucket ARN."));
    return buckets
        .find(name)
        .thenApply(
            found ->
                found
                    .filter(bucket -> bucket.kind() == BucketKind.GENERAL_PURPOSE)
                    .filter(
                        bucket ->
                            target.account().orElse(bucket.account()).equals(bucket.account()))
                    .orElseThrow(
                        () ->
                            invalid(
                                "Bucket",
                                "The destination of the reports must be an existing general purpose"
                                    + " bucket of the given account.")));
  }

  private static S3Exception invalid(String name, String message) {
    return new S3Exception(S3Error.InvalidArgument, message, Map.of("ArgumentName", name));
  }
}
