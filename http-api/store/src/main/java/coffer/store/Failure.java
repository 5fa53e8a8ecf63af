package coffer.store;

import java.util.Arrays;

/** Why a store refused a call, or could not carry it out. */
public enum Failure {
  NO_SUCH_BUCKET("NoSuchBucket", "The specified bucket does not exist"),
  NO_SUCH_KEY("NoSuchKey", "The specified key does not exist."),
  NO_SUCH_VERSION("NoSuchVersion", "The specified version does not exist."),
  NO_SUCH_UPLOAD(
      "NoSuchUpload",
      "The specified upload does not exist. The upload ID may be invalid, or the upload may have"
          + " been aborted or completed."),
  DELETE_MARKER("MethodNotAllowed", "The specified method is not allowed against this resource."),
  BUCKET_EXISTS(
      "BucketAlreadyExists",
      "The requested bucket name is not available. Select a different name and try again."),
  BUCKET_NOT_EMPTY("BucketNotEmpty", "The bucket you tried to delete is not empty"),
  TOO_MANY_BUCKETS("TooManyBuckets", "You have attempted to create more buckets than allowed."),
  INVALID_BUCKET_STATE(
      "InvalidBucketState", "The request is not valid for the current state of the bucket."),
  CONDITION_FAILED(
      "PreconditionFailed", "At least one of the pre-conditions you specified did not hold"),
  CONFLICT(
      "ConditionalRequestConflict",
      "The conditional request cannot succeed due to a conflicting operation against this"
          + " resource."),
  TOKEN_REUSED(
      "IdempotencyParameterMismatch",
      "The request uses the same client token as an earlier one, with other parameters."),
  FORBIDDEN("AccessDenied", "Access Denied"),
  INVALID_WRITE_OFFSET(
      "InvalidWriteOffset",
      "The write offset value that you specified does not match the current object size."),
  ENCRYPTION_MISMATCH(
      "EncryptionTypeMismatch",
      "The existing object was created with a different encryption type."),
  CHECKSUM_MISMATCH(
      "BadDigest",
      "The Content-MD5 or checksum value that you specified did not match what the server"
          + " received."),
  INCOMPLETE_BODY(
      "IncompleteBody",
      "You did not provide the number of bytes specified by the Content-Length HTTP header."),
  INVALID_PART(
      "InvalidPart",
      "One or more of the specified parts could not be found.  The part may not have been uploaded,"
          + " or the specified entity tag may not match the part's entity tag."),
  INVALID_PART_ORDER(
      "InvalidPartOrder",
      "The list of parts was not in ascending order. Parts must be ordered by part number."),
  PART_TOO_SMALL("EntityTooSmall", "Your proposed upload is smaller than the minimum allowed size"),
  OBJECT_TOO_LARGE("EntityTooLarge", "Your proposed upload exceeds the maximum allowed size"),
  QUOTA_EXCEEDED("QuotaExceeded", "The request would exceed a quota."),
  TOO_MANY_PARTS(
      "TooManyParts",
      "You have attempted to add more parts than the maximum of 10000 that are allowed for this"
          + " object."),
  INVALID_BUCKET_NAME("InvalidBucketName", "The specified bucket is not valid."),
  INVALID_RETENTION_PERIOD("InvalidRetentionPeriod", "The retention period is not valid."),
  INVALID_TAG("InvalidTag", "The tag provided was not a valid tag."),
  TOO_MANY_TAGS("BadRequest", "Bad Request"),
  MALFORMED_DOCUMENT(
      "MalformedXML",
      "The XML you provided was not well-formed or did not validate against our published schema"),
  INVALID_ARGUMENT("InvalidArgument", "Invalid Argument"),
  INVALID_REQUEST("InvalidRequest", "Invalid Request"),
  NOT_SUPPORTED("NotImplemented", "This is not supported."),
  BUSY("SlowDown", "The node has too much work waiting. Try again."),
  UNAVAILABLE(
      "ServiceUnavailable",
      "A disk, a node or a quorum that is needed is not available. Try again."),
  INTERNAL("InternalError", "An internal error occurred. Try again.");

  private final String wireName;
  private final String message;

  Failure(String wireName, String message) {
    this.wireName = wireName;
    this.message = message;
  }

  /** Reads a {@link #wireName}; one that only another release knows is {@link #INTERNAL}. */
  public static Failure ofWireName(String name) {
    return Arrays.stream(values())
        .filter(known -> known.wireName.equals(name))
        .findFirst()
        .orElse(INTERNAL);
  }

  /**
   * The name in messages between nodes. It never changes, so that releases understand each other.
   */
  public String wireName() {
    return wireName;
  }

  /** The default message; a {@link StoreException} may have a more specific one. */
  public String message() {
    return message;
  }

  /**
   * Whether the call has certainly changed nothing. After other failures it may still take effect.
   */
  public boolean isRefusal() {
    return this != NOT_SUPPORTED && this != BUSY && this != UNAVAILABLE && this != INTERNAL;
  }
}
