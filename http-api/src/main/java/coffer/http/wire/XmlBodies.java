package coffer.http.wire;

import static coffer.store.text.XmlSchema.choice;
import static coffer.store.text.XmlSchema.choiceOrNothing;
import static coffer.store.text.XmlSchema.element;
import static coffer.store.text.XmlSchema.text;
import static coffer.store.text.XmlType.BOOLEAN;
import static coffer.store.text.XmlType.BOOLEAN_IN_ANY_CASE;
import static coffer.store.text.XmlType.DATE;
import static coffer.store.text.XmlType.INT;
import static coffer.store.text.XmlType.LONG;
import static coffer.store.text.XmlType.STRING;
import static coffer.store.text.XmlType.oneOf;

import coffer.store.text.XmlSchema;
import coffer.store.text.XmlType;

/**
 * The schemas of S3's XML request bodies. They contain all elements of the API, including those
 * that the operations then reject as unsupported. See "Request Syntax" on the AWS page of each
 * operation.
 */
public final class XmlBodies {
  private static final int MANY = Integer.MAX_VALUE;

  private static final XmlSchema TAG =
      element("Tag", text("Key", STRING), text("Value", STRING)).times(0, MANY);

  /** PutBucketTagging, PutObjectTagging. */
  public static final XmlSchema TAGGING = element("Tagging", element("TagSet", TAG).optional());

  /** CreateBucket. */
  public static final XmlSchema CREATE_BUCKET =
      element(
          "CreateBucketConfiguration",
          text("LocationConstraint", STRING).optional(),
          element("Location", text("Type", STRING).optional(), text("Name", STRING).optional())
              .optional(),
          element(
                  "Bucket",
                  text("DataRedundancy", STRING).optional(),
                  text("Type", STRING).optional())
              .optional(),
          element("Tags", TAG).optional());

  /** PutBucketEncryption. */
  public static final XmlSchema ENCRYPTION =
      element(
          "ServerSideEncryptionConfiguration",
          element(
              "Rule",
              element(
                      "ApplyServerSideEncryptionByDefault",
                      text("SSEAlgorithm", STRING),
                      text("KMSMasterKeyID", STRING).optional())
                  .optional(),
              text("BucketKeyEnabled", BOOLEAN).optional(),
              element(
                      "BlockedEncryptionTypes",
                      text("EncryptionType", oneOf("NONE", "SSE-C")).times(0, MANY))
                  .optional()));

  /** UpdateObjectEncryption, which has errors of its own for missing and invalid values. */
  public static final XmlSchema OBJECT_ENCRYPTION =
      element(
          "ObjectEncryption",
          element(
                  "SSE-KMS",
                  text("KMSKeyArn", STRING).optional(),
                  text("BucketKeyEnabled", STRING).optional())
              .optional());

  /** PutBucketAbac. */
  public static final XmlSchema ABAC =
      element("AbacStatus", text("Status", oneOf("Enabled", "Disabled")));

  /** PutBucketQuota, which is Coffer's own. */
  public static final XmlSchema QUOTA =
      element(
          "QuotaConfiguration", text("Bytes", LONG).optional(), text("Objects", LONG).optional());

  /** PutBucketVersioning. */
  public static final XmlSchema VERSIONING =
      element(
          "VersioningConfiguration",
          text("Status", oneOf("Enabled", "Suspended")).optional(),
          text("MfaDelete", oneOf("Enabled", "Disabled")).optional());

  private static final XmlSchema DAYS = text("Days", INT).optional();
  private static final XmlSchema YEARS = text("Years", INT).optional();
  private static final XmlType LOCK_MODE = oneOf("GOVERNANCE", "COMPLIANCE");

  /** PutObjectLockConfiguration. */
  public static final XmlSchema OBJECT_LOCK =
      element(
          "ObjectLockConfiguration",
          text("ObjectLockEnabled", oneOf("Enabled")),
          element(
                  "Rule",
                  element(
                      "DefaultRetention",
                      text("Mode", LOCK_MODE),
                      DAYS,
                      YEARS,
                      element("DefaultEventHold", DAYS, YEARS).optional()))
              .optional());

  /** PutObjectRetention. */
  public static final XmlSchema RETENTION =
      element(
          "Retention",
          text("Mode", LOCK_MODE).optional(),
          text("RetainUntilDate", DATE).optional(),
          text("EventHold", oneOf("ON", "OFF")).optional(),
          element("EventHoldDuration", DAYS, YEARS).optional());

  /** PutObjectLegalHold. */
  public static final XmlSchema LEGAL_HOLD =
      element("LegalHold", text("Status", oneOf("ON", "OFF")));

  /** PutBucketCors. */
  public static final XmlSchema CORS =
      element(
          "CORSConfiguration",
          element(
                  "CORSRule",
                  text("ID", STRING).optional(),
                  text("AllowedOrigin", STRING).times(1, MANY),
                  text("AllowedMethod", STRING).times(1, MANY),
                  text("AllowedHeader", STRING).times(0, MANY),
                  text("ExposeHeader", STRING).times(0, MANY),
                  text("MaxAgeSeconds", INT).optional())
              .times(1, 100));

  /** PutBucketWebsite. */
  public static final XmlSchema WEBSITE =
      element(
          "WebsiteConfiguration",
          element(
                  "RedirectAllRequestsTo",
                  text("HostName", STRING),
                  text("Protocol", STRING).optional())
              .optional(),
          element("IndexDocument", text("Suffix", STRING)).optional(),
          element("ErrorDocument", text("Key", STRING)).optional(),
          element(
                  "RoutingRules",
                  element(
                          "RoutingRule",
                          element(
                                  "Condition",
                                  text("KeyPrefixEquals", STRING).optional(),
                                  text("HttpErrorCodeReturnedEquals", STRING).optional())
                              .optional(),
                          element(
                              "Redirect",
                              text("Protocol", STRING).optional(),
                              text("HostName", STRING).optional(),
                              text("ReplaceKeyPrefixWith", STRING).optional(),
                              text("ReplaceKeyWith", STRING).optional(),
                              text("HttpRedirectCode", STRING).optional()))
                      .times(0, MANY))
              .optional());

  private static final XmlSchema GRANTEE =
      element(
          "Grantee",
          text("ID", STRING).optional(),
          text("DisplayName", STRING).optional(),
          text("EmailAddress", STRING).optional(),
          text("URI", STRING).optional());

  /** PutBucketLogging. */
  public static final XmlSchema LOGGING =
      element(
          "BucketLoggingStatus",
          element(
                  "LoggingEnabled",
                  text("TargetBucket", STRING),
                  text("TargetPrefix", STRING).optional(),
                  element(
                          "TargetGrants",
                          element(
                                  "Grant",
                                  GRANTEE,
                                  text(
                                      "Permission",
                                      oneOf(
                                          "FULL_CONTROL",
                                          "READ",
                                          "READ_ACP",
                                          "WRITE",
                                          "WRITE_ACP")))
                              .times(0, MANY))
                      .optional(),
                  choice(
                          "TargetObjectKeyFormat",
                          element("SimplePrefix"),
                          element(
                              "PartitionedPrefix",
                              text("PartitionDateSource", oneOf("EventTime", "DeliveryTime"))
                                  .optional()))
                      .optional())
              .optional());

  /** PutBucketInventoryConfiguration. */
  public static final XmlSchema INVENTORY =
      element(
          "InventoryConfiguration",
          element(
              "Destination",
              element(
                  "S3BucketDestination",
                  text("AccountId", STRING).optional(),
                  text("Bucket", STRING),
                  text("Format", oneOf("CSV", "ORC", "Parquet")),
                  text("Prefix", STRING).optional(),
                  choiceOrNothing(
                          "Encryption",
                          element("SSE-S3"),
                          element("SSE-KMS", text("KeyId", STRING)))
                      .optional())),
          text("IsEnabled", BOOLEAN),
          element("Filter", text("Prefix", STRING)).optional(),
          text("Id", STRING),
          text("IncludedObjectVersions", oneOf("All", "Current")),
          element(
                  "OptionalFields",
                  text(
                          "Field",
                          oneOf(
                              "Size",
                              "LastModifiedDate",
                              "StorageClass",
                              "ETag",
                              "IsMultipartUploaded",
                              "ReplicationStatus",
                              "EncryptionStatus",
                              "ObjectLockRetainUntilDate",
                              "ObjectLockMode",
                              "ObjectLockLegalHoldStatus",
                              "IntelligentTieringAccessTier",
                              "BucketKeyStatus",
                              "ChecksumAlgorithm",
                              "ObjectAccessControlList",
                              "ObjectOwner",
                              "LifecycleExpirationDate"))
                      .times(0, MANY))
              .optional(),
          element("Schedule", text("Frequency", oneOf("Daily", "Weekly"))));

  private static final XmlType COLD_CLASS =
      oneOf(
          "GLACIER",
          "STANDARD_IA",
          "ONEZONE_IA",
          "INTELLIGENT_TIERING",
          "DEEP_ARCHIVE",
          "GLACIER_IR");

  private static final XmlSchema SIZE_ABOVE = text("ObjectSizeGreaterThan", LONG).optional();
  private static final XmlSchema SIZE_BELOW = text("ObjectSizeLessThan", LONG).optional();
  private static final XmlSchema PREFIX = text("Prefix", STRING).optional();

  /** PutBucketLifecycleConfiguration. */
  public static final XmlSchema LIFECYCLE =
      element(
          "LifecycleConfiguration",
          element(
                  "Rule",
                  text("ID", STRING).optional(),
                  text("Status", oneOf("Enabled", "Disabled")),
                  PREFIX,
                  choiceOrNothing(
                          "Filter",
                          PREFIX,
                          TAG,
                          SIZE_ABOVE,
                          SIZE_BELOW,
                          element("And", PREFIX, TAG, SIZE_ABOVE, SIZE_BELOW))
                      .optional(),
                  choice(
                          "Expiration",
                          text("Days", INT),
                          text("Date", DATE),
                          // Stored verbatim, and readers of the document accept only these two
                          // values.
                          text("ExpiredObjectDeleteMarker", oneOf("true", "false")))
                      .optional(),
                  element(
                          "NoncurrentVersionExpiration",
                          text("NoncurrentDays", INT),
                          text("NewerNoncurrentVersions", INT).optional())
                      .optional(),
                  element("AbortIncompleteMultipartUpload", text("DaysAfterInitiation", INT))
                      .optional(),
                  element(
                          "Transition",
                          text("Days", INT).optional(),
                          text("Date", DATE).optional(),
                          text("StorageClass", COLD_CLASS))
                      .times(0, MANY),
                  element(
                          "NoncurrentVersionTransition",
                          text("NoncurrentDays", INT),
                          text("NewerNoncurrentVersions", INT).optional(),
                          text("StorageClass", COLD_CLASS))
                      .times(0, MANY))
              .times(1, 1000));

  /**
   * PutPublicAccessBlock; accepts values in any case, because the AWS page writes them in capitals,
   * and some clients copy that.
   */
  public static final XmlSchema PUBLIC_ACCESS_BLOCK =
      element(
          "PublicAccessBlockConfiguration",
          text("BlockPublicAcls", BOOLEAN_IN_ANY_CASE).optional(),
          text("IgnorePublicAcls", BOOLEAN_IN_ANY_CASE).optional(),
          text("BlockPublicPolicy", BOOLEAN_IN_ANY_CASE).optional(),
          text("RestrictPublicBuckets", BOOLEAN_IN_ANY_CASE).optional());

  /** PutBucketOwnershipControls. */
  public static final XmlSchema OWNERSHIP =
      element(
          "OwnershipControls",
          element(
              "Rule",
              text(
                  "ObjectOwnership",
                  oneOf("BucketOwnerPreferred", "ObjectWriter", "BucketOwnerEnforced"))));

  /** PutBucketRequestPayment. */
  public static final XmlSchema REQUEST_PAYMENT =
      element("RequestPaymentConfiguration", text("Payer", oneOf("BucketOwner", "Requester")));

  /** PutBucketAcl, PutObjectAcl. */
  public static final XmlSchema ACL =
      element(
          "AccessControlPolicy",
          element("Owner", text("ID", STRING).optional(), text("DisplayName", STRING).optional()),
          element(
              "AccessControlList",
              element(
                      "Grant",
                      element(
                          "Grantee",
                          text("ID", STRING).optional(),
                          text("DisplayName", STRING).optional(),
                          text("EmailAddress", STRING).optional(),
                          text("URI", STRING).optional()),
                      text(
                          "Permission",
                          oneOf("FULL_CONTROL", "WRITE", "WRITE_ACP", "READ", "READ_ACP")))
                  .times(0, MANY)));

  /** DeleteObjects. */
  public static final XmlSchema DELETE =
      element(
          "Delete",
          text("Quiet", BOOLEAN).optional(),
          element(
                  "Object",
                  text("Key", STRING),
                  text("VersionId", STRING).optional(),
                  text("ETag", STRING).optional(),
                  text("LastModifiedTime", STRING).optional(),
                  text("Size", STRING).optional())
              .times(1, 1000));

  /** CompleteMultipartUpload. */
  public static final XmlSchema COMPLETE_UPLOAD =
      element(
          "CompleteMultipartUpload",
          element(
                  "Part",
                  text("PartNumber", STRING),
                  text("ETag", STRING),
                  text("ChecksumCRC32", STRING).optional(),
                  text("ChecksumCRC32C", STRING).optional(),
                  text("ChecksumCRC64NVME", STRING).optional(),
                  text("ChecksumSHA1", STRING).optional(),
                  text("ChecksumSHA256", STRING).optional(),
                  text("ChecksumSHA512", STRING).optional(),
                  text("ChecksumMD5", STRING).optional(),
                  text("ChecksumXXHASH64", STRING).optional(),
                  text("ChecksumXXHASH3", STRING).optional(),
                  text("ChecksumXXHASH128", STRING).optional())
              .times(0, 10_000));

  private XmlBodies() {}
}
