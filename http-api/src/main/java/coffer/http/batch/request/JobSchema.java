package coffer.http.batch.request;

import static coffer.store.text.XmlSchema.choice;
import static coffer.store.text.XmlSchema.element;
import static coffer.store.text.XmlSchema.text;
import static coffer.store.text.XmlType.BOOLEAN;
import static coffer.store.text.XmlType.DATE;
import static coffer.store.text.XmlType.INT;
import static coffer.store.text.XmlType.LONG;
import static coffer.store.text.XmlType.STRING;
import static coffer.store.text.XmlType.oneOf;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import coffer.store.text.XmlType;
import java.util.Set;
import java.util.stream.Stream;

/** The schemas of the request bodies of the jobs API. */
public final class JobSchema {
  private static final int MANY = Integer.MAX_VALUE;

  /** Elements of AWS's model whose features Coffer lacks. */
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "S3InitiateRestoreObject",
          "S3PutObjectAcl",
          "S3ReplicateObject",
          "AnnotationDirective",
          "ContentLength",
          "ContentMD5",
          "EventHold",
          "EventHoldDuration",
          "ObjectLockEventHold",
          "ObjectLockEventHoldDuration");

  private static final XmlType ON_OR_OFF = oneOf("ON", "OFF");
  private static final XmlType LOCK_MODE = oneOf("COMPLIANCE", "GOVERNANCE");
  private static final XmlType CHECKSUM =
      oneOf(Stream.of(ChecksumAlgorithm.values()).map(Enum::name).toArray(String[]::new));
  private static final XmlType STORAGE_CLASS =
      oneOf(
          "STANDARD",
          "STANDARD_IA",
          "ONEZONE_IA",
          "GLACIER",
          "INTELLIGENT_TIERING",
          "DEEP_ARCHIVE",
          "GLACIER_IR");

  private static final XmlSchema GRANT =
      element(
          "member",
          element(
              "Grantee",
              text("TypeIdentifier", oneOf("id", "emailAddress", "uri")),
              text("Identifier", STRING),
              maybe("DisplayName", STRING)),
          text("Permission", oneOf("FULL_CONTROL", "READ", "WRITE", "READ_ACP", "WRITE_ACP")));

  private static final XmlSchema METADATA =
      element(
          "NewObjectMetadata",
          maybe("CacheControl", STRING),
          maybe("ContentDisposition", STRING),
          maybe("ContentEncoding", STRING),
          maybe("ContentLanguage", STRING),
          list("UserMetadata", element("entry", text("key", STRING), text("value", STRING))),
          maybe("ContentType", STRING),
          maybe("HttpExpiresDate", DATE),
          maybe("RequesterCharged", BOOLEAN),
          maybe("SSEAlgorithm", oneOf("AES256", "KMS")));

  private static final XmlSchema COPY =
      element(
          "S3PutObjectCopy",
          text("TargetResource", STRING),
          maybe(
              "CannedAccessControlList",
              oneOf(
                  "private",
                  "public-read",
                  "public-read-write",
                  "aws-exec-read",
                  "authenticated-read",
                  "bucket-owner-read",
                  "bucket-owner-full-control")),
          list("AccessControlGrants", GRANT),
          maybe("MetadataDirective", oneOf("COPY", "REPLACE")),
          maybe("ModifiedSinceConstraint", DATE),
          METADATA.optional(),
          tags("NewObjectTagging"),
          maybe("RedirectLocation", STRING),
          maybe("RequesterPays", BOOLEAN),
          maybe("StorageClass", STORAGE_CLASS),
          maybe("UnModifiedSinceConstraint", DATE),
          maybe("SSEAwsKmsKeyId", STRING),
          maybe("TargetKeyPrefix", STRING),
          maybe("ObjectLockLegalHoldStatus", ON_OR_OFF),
          maybe("ObjectLockMode", LOCK_MODE),
          maybe("ObjectLockRetainUntilDate", DATE),
          maybe("BucketKeyEnabled", BOOLEAN),
          maybe("ChecksumAlgorithm", CHECKSUM));

  private static final XmlSchema OPERATION =
      choice(
          "Operation",
          COPY,
          element(
              "LambdaInvoke",
              text("FunctionArn", STRING),
              maybe("InvocationSchemaVersion", oneOf("1.0", "2.0")),
              list("UserArguments", element("entry", text("key", STRING), text("value", STRING)))),
          element("S3PutObjectTagging", tags("TagSet")),
          element("S3DeleteObjectTagging"),
          element("S3PutObjectLegalHold", element("LegalHold", text("Status", ON_OR_OFF))),
          element(
              "S3PutObjectRetention",
              maybe("BypassGovernanceRetention", BOOLEAN),
              element("Retention", maybe("RetainUntilDate", DATE), maybe("Mode", LOCK_MODE))),
          element(
              "S3ComputeObjectChecksum",
              text("ChecksumAlgorithm", CHECKSUM),
              maybe("ChecksumType", oneOf("FULL_OBJECT", "COMPOSITE"))),
          element(
              "S3UpdateObjectEncryption",
              choice(
                  "ObjectEncryption",
                  element(
                      "SSE-KMS", text("KMSKeyArn", STRING), maybe("BucketKeyEnabled", BOOLEAN)))));

  private static final XmlSchema REPORT =
      element(
          "Report",
          maybe("Bucket", STRING),
          maybe("Format", oneOf("Report_CSV_20180820")),
          text("Enabled", BOOLEAN),
          maybe("Prefix", STRING),
          maybe("ReportScope", oneOf("AllTasks", "FailedTasksOnly")),
          maybe("ExpectedBucketOwner", STRING));

  private static final XmlSchema MANIFEST =
      element(
          "Manifest",
          element(
              "Spec",
              text(
                  "Format",
                  oneOf("S3BatchOperations_CSV_20180820", "S3InventoryReport_CSV_20161130")),
              texts("Fields", oneOf("Ignore", "Bucket", "Key", "VersionId"))),
          element(
              "Location",
              text("ObjectArn", STRING),
              maybe("ObjectVersionId", STRING),
              text("ETag", STRING)));

  private static final XmlSchema FILTER =
      element(
          "Filter",
          maybe("EligibleForReplication", BOOLEAN),
          maybe("CreatedAfter", DATE),
          maybe("CreatedBefore", DATE),
          texts("ObjectReplicationStatuses", oneOf("COMPLETED", "FAILED", "REPLICA", "NONE")),
          element(
                  "KeyNameConstraint",
                  texts("MatchAnyPrefix", STRING),
                  texts("MatchAnySuffix", STRING),
                  texts("MatchAnySubstring", STRING))
              .optional(),
          maybe("ObjectSizeGreaterThanBytes", LONG),
          maybe("ObjectSizeLessThanBytes", LONG),
          texts("MatchAnyStorageClass", STORAGE_CLASS),
          element(
                  "MatchAnyObjectEncryption",
                  choice(
                      "ObjectEncryption",
                      element("SSE-S3"),
                      element(
                          "SSE-KMS",
                          maybe("KmsKeyArn", STRING),
                          maybe("BucketKeyEnabled", BOOLEAN)),
                      element("DSSE-KMS", maybe("KmsKeyArn", STRING)),
                      element("SSE-C"),
                      element("NOT-SSE")))
              .optional());

  private static final XmlSchema GENERATOR =
      element(
          "S3JobManifestGenerator",
          maybe("ExpectedBucketOwner", STRING),
          text("SourceBucket", STRING),
          element(
                  "ManifestOutputLocation",
                  maybe("ExpectedManifestBucketOwner", STRING),
                  text("Bucket", STRING),
                  maybe("ManifestPrefix", STRING),
                  XmlSchema.choiceOrNothing(
                          "ManifestEncryption",
                          element("SSE-S3"),
                          element("SSE-KMS", text("KeyId", STRING)))
                      .optional(),
                  text("ManifestFormat", oneOf("S3InventoryReport_CSV_20211130")))
              .optional(),
          FILTER.optional(),
          text("EnableManifestOutput", BOOLEAN));

  private static final XmlSchema CREATE_JOB =
      element(
          "CreateJobRequest",
          maybe("ConfirmationRequired", BOOLEAN),
          OPERATION,
          REPORT,
          text("ClientRequestToken", STRING),
          MANIFEST.optional(),
          maybe("Description", STRING),
          text("Priority", INT),
          text("RoleArn", STRING),
          tags("Tags"),
          choice("ManifestGenerator", GENERATOR).optional());

  /** PutJobTagging. */
  public static final XmlSchema PUT_JOB_TAGGING =
      element("PutJobTaggingRequest", tags("Tags").times(1, 1));

  private JobSchema() {}

  /** Reads the body of CreateJob; fails with MalformedXML or NotImplemented. */
  static XmlElement createJob(byte[] body) {
    requireSupported(XmlElement.parse(body, CREATE_JOB.name()));
    return CREATE_JOB.read(body);
  }

  private static void requireSupported(XmlElement element) {
    if (UNSUPPORTED.contains(element.name())) {
      throw unsupported(element.name());
    }
    var builtIn = JobOperation.Reencrypt.FUNCTION;
    if (element.name().equals("LambdaInvoke")
        && !element.childText("FunctionArn").orElse("").equals(builtIn)) {
      throw unsupported("LambdaInvoke with another FunctionArn than " + builtIn);
    }
    element.children().forEach(JobSchema::requireSupported);
  }

  static S3Exception unsupported(String what) {
    return new S3Exception(S3Error.NotImplemented, "Jobs do not support " + what + " here.");
  }

  private static XmlSchema maybe(String name, XmlType type) {
    return text(name, type).optional();
  }

  private static XmlSchema list(String name, XmlSchema member) {
    return element(name, member.times(0, MANY)).optional();
  }

  private static XmlSchema texts(String name, XmlType type) {
    return list(name, text("member", type));
  }

  private static XmlSchema tags(String name) {
    return list(name, element("member", text("Key", STRING), text("Value", STRING)));
  }
}
