package coffer.leniency;

/**
 * Something that Coffer accepts or promises and AWS does not, unless the node is {@linkplain
 * Strictness#STRICT strict}.
 *
 * <p>The tables of {@code docs/reference/strict-mode.md} are generated from this list, so the texts
 * are Markdown. Each entry must be used, and needs a test with {@code @BothModes}.
 */
public enum Leniency {
  // Directory buckets

  SORTED_OBJECTS(
      Area.DIRECTORY_BUCKETS,
      "Order of ListObjectsV2",
      "Keys and common prefixes are sorted.",
      "They are [not sorted](#unsorted-listings), within a page or across pages."),

  SORTED_UPLOADS(
      Area.DIRECTORY_BUCKETS,
      "Order of ListMultipartUploads",
      "Uploads are sorted by key.",
      "They are not sorted."),

  LIFECYCLE_WITHOUT_POLICY(
      Area.DIRECTORY_BUCKETS,
      "Lifecycle rules",
      "They run without a permission.",
      "They do nothing until the [bucket policy](#lifecycle-rules-in-directory-buckets) allows"
          + " it."),

  EXPIRATION_DATE(
      Area.DIRECTORY_BUCKETS,
      "`Date` in the `Expiration` of a lifecycle rule",
      "Objects expire at that date.",
      "`501 NotImplemented`. Use `Days`."),

  RENAME_OF_FOLDER_KEY(
      Area.DIRECTORY_BUCKETS,
      "RenameObject from or to a key that ends in `/`",
      "It renames that one object, and none of those below it.",
      "`400 InvalidRequest`"),

  COPY_IN_SESSION(
      Area.DIRECTORY_BUCKETS,
      "CopyObject and UploadPartCopy with the credentials of a session",
      "They copy within the session's bucket.",
      "`403 AccessDenied`. Sign them with IAM credentials, as the SDKs do."),

  BULK_DELETION_OF_BLANK_KEY(
      Area.DIRECTORY_BUCKETS,
      "DeleteObjects with a key that has only white space",
      "It deletes that object like any other.",
      "`400 InvalidRequest`, and no object is deleted. Use DeleteObject for that key."),
  BULK_DELETION_OF_CONTROL_CHARACTER(
      Area.DIRECTORY_BUCKETS,
      "DeleteObjects with a key that has a control character other than tab, line feed and"
          + " carriage return",
      "It deletes that object like any other.",
      "`400 InvalidRequest`, and no object is deleted. Use DeleteObject for that key."),
  ENCODING_OF_COPY_OR_UPLOAD(
      Area.DIRECTORY_BUCKETS,
      "`Content-Encoding` other than `aws-chunked` in CopyObject and CreateMultipartUpload",
      "It is accepted, as in a general purpose bucket.",
      "`501 NotImplemented`"),
  EXPRESS_OPERATIONS_IN_LOCAL_ZONE(
      Area.DIRECTORY_BUCKETS,
      "RenameObject and appends in a bucket whose location type is `LocalZone`",
      "They work as in any directory bucket.",
      "`501 NotImplemented`. Only the storage class `EXPRESS_ONEZONE` has them."),

  // Encryption

  SSE_C_IN_NEW_BUCKET(
      Area.ENCRYPTION,
      "SSE-C in a new general purpose bucket",
      "It is allowed.",
      "The bucket is created with [SSE-C blocked](s3-api.md#blocking-sse-c). Writes get `403"
          + " AccessDenied` until you lift the block."),

  KMS_WITHOUT_TLS(
      Area.ENCRYPTION,
      "Reading or writing an SSE-KMS or DSSE-KMS object without TLS",
      "It is allowed.",
      "`400 InvalidArgument`. As with SSE-C, Coffer exempts clients at a loopback address, unless a"
          + " proxy forwards their requests."),

  UPDATE_OF_DSSE(
      Area.ENCRYPTION,
      "UpdateObjectEncryption of a DSSE-KMS object",
      "It moves to the new key and keeps both layers, without a bucket key.",
      "`400 InvalidRequest`"),
  UPDATE_OF_LOCKED_VERSION(
      Area.ENCRYPTION,
      "UpdateObjectEncryption of a locked version that is under a KMS key",
      "It moves to the new key and keeps its lock, unless it is in compliance mode.",
      "`403 AccessDenied`"),

  // Other S3 requests

  ACL_WITHOUT_EFFECT(
      Area.S3,
      "PutBucketAcl and PutObjectAcl where ACLs were never enabled",
      "An ACL that changes nothing, such as `private`, is accepted.",
      "`400 AccessControlListNotSupported`"),

  BYPASS_WITHOUT_OBJECT_LOCK(
      Area.S3,
      "`x-amz-bypass-governance-retention` on a deletion in a bucket without Object Lock",
      "It is ignored.",
      "`400 InvalidArgument`, whatever its value"),

  TAG_COUNT_FOR_ALL_READERS(
      Area.S3,
      "`x-amz-tagging-count` in GetObject and HeadObject",
      "Every reader gets it.",
      "Only callers who may read the tags get it."),

  EVENTS_WITHOUT_QUEUE_POLICY(
      Area.S3,
      "A notification rule for a queue without a policy",
      "It is accepted within one account.",
      "`400 InvalidArgument`. Give the queue a [policy](sqs-api.md#permissions) first."),

  EVENT_NAMES_BEYOND_AWS(
      Area.S3,
      "`ObjectLegalHold` events and MinIO's [event names](events.md#names) in a rule for a queue",
      "They are accepted.",
      "`400 InvalidArgument`"),

  NUL_IN_KEY(
      Area.S3,
      "`%00` in the key of a URL",
      "It is a character like any other.",
      "`400`, without an error code"),

  SPACE_AS_PERCENT_20(
      Area.S3,
      "A space in a listing with `encoding-type=url`",
      "It is `%20`, which any URL decoder reads.",
      "It is `+`. Decode keys as form data, as the SDKs do."),

  // KMS, IAM and STS

  SESSIONS_END_WITH_KEY(
      Area.KEYS_AND_IDENTITIES,
      "Sessions and temporary credentials that were made from a user's access key",
      "They [end](sts-api.md#when-credentials-end) when the key is deactivated or deleted.",
      "They last until they expire."),

  RETIREMENT_BY_KEY_ID(
      Area.KEYS_AND_IDENTITIES,
      "RetireGrant with the ID of a key",
      "It retires the grant.",
      "`NotFoundException`. Pass the key's ARN."),
  ;

  /** A section of the reference. */
  public enum Area {
    DIRECTORY_BUCKETS("Directory buckets"),
    ENCRYPTION("Encryption"),
    S3("Other S3 requests"),
    KEYS_AND_IDENTITIES("KMS, IAM and STS");

    private final String heading;

    Area(String heading) {
      this.heading = heading;
    }

    public String heading() {
      return heading;
    }
  }

  private final Area area;
  private final String subject;
  private final String byDefault;
  private final String onAws;

  Leniency(Area area, String subject, String byDefault, String onAws) {
    this.area = area;
    this.subject = subject;
    this.byDefault = byDefault;
    this.onAws = onAws;
  }

  public Area area() {
    return area;
  }

  /** The request or situation. */
  public String subject() {
    return subject;
  }

  /** What Coffer does by default. */
  public String byDefault() {
    return byDefault;
  }

  /** What AWS and strict mode do. */
  public String onAws() {
    return onAws;
  }
}
