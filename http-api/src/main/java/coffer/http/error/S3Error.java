package coffer.http.error;

import coffer.store.Failure;

/** The error codes of the S3 API that Coffer uses, with their HTTP status and default message. */
public enum S3Error {
  AccessDenied(403, Failure.FORBIDDEN.message()),
  AccessPointAlreadyOwnedByYou(
      409, "An access point with this name already exists in your account."),
  AccessForbidden(403, "This CORS request is not allowed."),
  AccountProblem(403, "There is a problem with your account that prevents the operation."),
  AllAccessDisabled(403, "All access to this bucket is disabled: its account is suspended."),
  AuthorizationHeaderMalformed(400, "The authorization header that you provided is not valid."),
  AuthorizationQueryParametersError(
      400, "The authorization query parameters that you provided are not valid."),
  AccessControlListNotSupported(400, "The bucket does not allow ACLs"),
  BadDigest(400, Failure.CHECKSUM_MISMATCH.message()),
  BadRequest(400, Failure.TOO_MANY_TAGS.message()),
  BucketAlreadyExists(409, Failure.BUCKET_EXISTS.message()),
  BucketAlreadyOwnedByYou(
      409, "Your previous request to create the named bucket succeeded and you already own it."),
  BucketHasAccessPointsAttached(
      400,
      "The bucket you tried to delete has access points attached. Delete your access points before"
          + " deleting your bucket."),
  BucketNotEmpty(409, Failure.BUCKET_NOT_EMPTY.message()),
  ConditionalRequestConflict(409, Failure.CONFLICT.message()),
  CrossLocationLoggingProhibited(
      403,
      "Cross-location logging not allowed. Buckets in one geographic location cannot log"
          + " information to a bucket in another location."),
  EncryptionTypeMismatch(400, Failure.ENCRYPTION_MISMATCH.message()),
  EntityTooLarge(400, Failure.OBJECT_TOO_LARGE.message()),
  EntityTooSmall(400, Failure.PART_TOO_SMALL.message()),
  ExpiredToken(400, "The provided token has expired."),
  IdempotencyException(400, "The token has been used for a job with other parameters."),
  /** AWS sends another code than its API model has. */
  IdempotencyParameterMismatch(
      400,
      "IdempotentParameterMismatch",
      "Parameters on this idempotent request are inconsistent with parameters used in previous"
          + " request(s)."),
  IllegalVersioningConfigurationException(400, "The Versioning element must be specified"),
  IllegalLocationConstraintException(
      400, "The location constraint is not valid for this endpoint."),
  IncompleteBody(400, Failure.INCOMPLETE_BODY.message()),
  InternalError(500, "An internal error occurred. Try again."),
  InvalidAccessPoint(400, "The specified access point name or account is not valid."),
  InvalidAccessKeyId(403, "The AWS Access Key Id you provided does not exist in our records."),
  InvalidArgument(400, Failure.INVALID_ARGUMENT.message()),
  InvalidBucketAclWithBlockPublicAccessError(
      400, "Bucket cannot have public ACLs set with BlockPublicAccess enabled"),
  InvalidBucketAclWithObjectOwnership(
      400, "Bucket cannot have ACLs set with ObjectOwnership's BucketOwnerEnforced setting"),
  InvalidBucketName(400, Failure.INVALID_BUCKET_NAME.message()),
  InvalidBucketOwnerAWSAccountID(
      400, "The value of the expected bucket owner parameter must be an AWS Account ID."),
  InvalidBucketState(409, Failure.INVALID_BUCKET_STATE.message()),
  InvalidDigest(400, "The Content-MD5 you specified was invalid."),
  InvalidEncryptionAlgorithmError(400, "The encryption request that you specified is not valid."),
  InvalidLocationConstraint(400, "The specified location-constraint is not valid"),
  InvalidPart(400, Failure.INVALID_PART.message()),
  InvalidPartNumber(416, "The requested partnumber is not satisfiable"),
  InvalidPartOrder(400, Failure.INVALID_PART_ORDER.message()),
  InvalidPolicyDocument(
      400,
      "The content of the form does not meet the conditions specified in the policy document."),
  InvalidRange(416, "The requested range is not satisfiable"),
  InvalidRedirectLocation(
      400, "The website redirect location must have a prefix of 'http://' or 'https://' or '/'."),
  InvalidNextTokenException(400, "The token is not one of a listing of jobs."),
  InvalidRequest(400, Failure.INVALID_REQUEST.message()),
  InvalidRetentionPeriod(400, Failure.INVALID_RETENTION_PERIOD.message()),
  InvalidStorageClass(400, "The storage class you specified is not valid"),
  InvalidTag(400, Failure.INVALID_TAG.message()),
  InvalidTargetBucketForLogging(
      400,
      "The target bucket for logging does not exist, is not owned by you, or does not have the"
          + " appropriate grants for the log-delivery group."),
  InvalidToken(400, "The provided token is malformed or otherwise not valid."),
  InvalidURI(400, "The specified URI could not be parsed."),
  InvalidWriteOffset(400, Failure.INVALID_WRITE_OFFSET.message()),
  KeyTooLongError(400, "Your key is too long"),
  KmsDisabled(400, "KMS.DisabledException", "The key is disabled."),
  KmsInvalidKeyUsage(
      400, "KMS.InvalidKeyUsageException", "The key cannot be used for this operation."),
  KmsInvalidState(
      400,
      "KMS.KMSInvalidStateException",
      "The key is in a state that does not allow this operation."),
  KmsNotFound(400, "KMS.NotFoundException", "The key does not exist."),
  MalformedACLError(
      400,
      "The XML you provided was not well-formed or did not validate against our published schema"),
  MalformedPOSTRequest(
      400, "The body of your POST request is not well-formed multipart/form-data."),
  MalformedPolicy(400, "This policy contains invalid Json"),
  MalformedTrailerError(
      400,
      "The request contained trailing data that was not well-formed or did not conform to our"
          + " published schema."),
  MalformedXML(400, Failure.MALFORMED_DOCUMENT.message()),
  MaxPostPreDataLengthExceededError(
      400, "Your POST request fields preceding the upload file were too large."),
  MaxMessageLengthExceeded(400, "Your request was too large."),
  MetadataTooLarge(400, "Your metadata headers exceed the maximum allowed metadata size."),
  MethodNotAllowed(405, Failure.DELETE_MARKER.message()),
  MissingContentLength(411, "You must provide the Content-Length HTTP header."),
  MissingSecurityHeader(400, "Your request was missing a required header"),
  NoSuchAccessPoint(404, "The specified accesspoint does not exist"),
  NoSuchAccessPointPolicy(404, "The specified accesspoint policy does not exist"),
  NoSuchBucket(404, Failure.NO_SUCH_BUCKET.message()),
  NoSuchBucketPolicy(404, "The bucket policy does not exist"),
  NoSuchCORSConfiguration(404, "The CORS configuration does not exist"),
  NoSuchConfiguration(404, "The specified configuration does not exist."),
  NoSuchKey(404, Failure.NO_SUCH_KEY.message()),
  NoSuchLifecycleConfiguration(404, "The lifecycle configuration does not exist"),
  NoSuchObjectLockConfiguration(
      404, "The specified object does not have a ObjectLock configuration"),
  NoSuchPublicAccessBlockConfiguration(404, "The public access block configuration was not found"),
  NoSuchResource(404, "The specified resource doesn't exist."),
  NoSuchTagSet(404, "The TagSet does not exist"),
  NoSuchUpload(404, Failure.NO_SUCH_UPLOAD.message()),
  NoSuchVersion(404, Failure.NO_SUCH_VERSION.message()),
  NoSuchWebsiteConfiguration(404, "The specified bucket does not have a website configuration"),
  NotImplemented(501, "A header you provided implies functionality that is not implemented"),
  NotModified(304, "Not Modified"),
  NotSupported(501, "This bucket does not support a parameter of the request."),
  ObjectLockConfigurationNotFoundError(
      404, "Object Lock configuration does not exist for this bucket"),
  OwnershipControlsNotFoundError(404, "The bucket ownership controls were not found"),
  PreconditionFailed(412, Failure.CONDITION_FAILED.message()),
  QuotaExceeded(403, Failure.QUOTA_EXCEEDED.message()),
  ReplicationConfigurationNotFoundError(404, "The replication configuration was not found"),
  RequestHeaderSectionTooLarge(
      400, "Your request header section exceeds the maximum allowed size."),
  RequestTimeTooSkewed(
      403, "The difference between the request time and the current time is too large."),
  RequestTimeout(
      400,
      "Your socket connection to the server was not read from or written to within the timeout."),
  ServiceUnavailable(503, "Service is unable to handle the request. Try again."),
  SignatureDoesNotMatch(
      403,
      "The request signature we calculated does not match the signature you provided. Check your"
          + " key and signing method."),
  SlowDown(503, "Please reduce your request rate."),
  TooManyAccessPoints(400, "You have attempted to create more access points than allowed."),
  TooManyConfigurations(
      400,
      "You are attempting to create a new configuration but have already reached the limit of"
          + " configurations."),
  TooManyBuckets(400, Failure.TOO_MANY_BUCKETS.message()),
  TooManyParts(400, Failure.TOO_MANY_PARTS.message()),
  TooManyRequestsException(400, "The account has too many jobs."),
  TooManyTagsException(400, "A job cannot have more than 50 tags."),
  UnexpectedContent(400, "This request does not support content"),
  XAmzContentSHA256Mismatch(
      400, "The provided 'x-amz-content-sha256' header does not match what was computed.");

  private final int status;
  private final String code;
  private final String message;

  S3Error(int status, String message) {
    this.status = status;
    this.code = name();
    this.message = message;
  }

  S3Error(int status, String code, String message) {
    this.status = status;
    this.code = code;
    this.message = message;
  }

  /** The HTTP status. */
  public int status() {
    return status;
  }

  /** The value of the {@code Code} element. */
  public String code() {
    return code;
  }

  /** The default message; an {@link S3Exception} may have a more specific one. */
  public String message() {
    return message;
  }
}
