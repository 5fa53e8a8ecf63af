package coffer.http.error;

import coffer.iam.IamException;
import coffer.kms.key.KmsException;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one place where failures of the store and of the key service become S3 errors. */
public final class S3Errors {
  /** Operators know failed requests by this name. */
  private static final Logger LOG = LoggerFactory.getLogger("coffer.http.Gateway");

  private S3Errors() {}

  /** Unwraps the failure of a stage; that of a store comes back as an {@link S3Exception}. */
  public static Throwable cause(Throwable failure) {
    var cause = StageFailure.cause(failure);
    return cause instanceof StoreException ofStore ? of(ofStore) : cause;
  }

  /** The error that a client gets for any failure; logs an unexpected one. */
  public static S3Exception forClient(Throwable failure) {
    return switch (cause(failure)) {
      case S3Exception refused -> refused;
      case KmsException refused -> KmsErrors.toS3(refused);
      case IamException notYet when notYet.code() == IamException.Code.ServiceUnavailable ->
          new S3Exception(S3Error.ServiceUnavailable, String.valueOf(notYet.getMessage()));
      case Throwable unexpected -> {
        LOG.error("a request failed", unexpected);
        yield new S3Exception(S3Error.InternalError);
      }
    };
  }

  /** Keeps a specific message, and gives AWS's in place of a default one. */
  private static S3Exception of(StoreException failed) {
    var kmsError = failed.details().get(StoreException.KMS_ERROR);
    if (kmsError != null && failed.failure().isRefusal()) {
      return KmsErrors.toS3(
          new KmsException(
              KmsException.Code.valueOf(kmsError), String.valueOf(failed.getMessage())));
    }
    var error = error(failed.failure());
    var message = failed.getMessage();
    return new S3Exception(
        error,
        message == null || message.equals(failed.failure().message()) ? error.message() : message,
        failed.details());
  }

  private static S3Error error(Failure failure) {
    return switch (failure) {
      case NO_SUCH_BUCKET -> S3Error.NoSuchBucket;
      case NO_SUCH_KEY -> S3Error.NoSuchKey;
      case NO_SUCH_VERSION -> S3Error.NoSuchVersion;
      case NO_SUCH_UPLOAD -> S3Error.NoSuchUpload;
      case DELETE_MARKER -> S3Error.MethodNotAllowed;
      case BUCKET_EXISTS -> S3Error.BucketAlreadyExists;
      case BUCKET_NOT_EMPTY -> S3Error.BucketNotEmpty;
      case INVALID_BUCKET_STATE -> S3Error.InvalidBucketState;
      case CONDITION_FAILED -> S3Error.PreconditionFailed;
      case CONFLICT -> S3Error.ConditionalRequestConflict;
      case TOKEN_REUSED -> S3Error.IdempotencyParameterMismatch;
      case FORBIDDEN -> S3Error.AccessDenied;
      case INVALID_WRITE_OFFSET -> S3Error.InvalidWriteOffset;
      case ENCRYPTION_MISMATCH -> S3Error.EncryptionTypeMismatch;
      case CHECKSUM_MISMATCH -> S3Error.BadDigest;
      case INCOMPLETE_BODY -> S3Error.IncompleteBody;
      case INVALID_PART -> S3Error.InvalidPart;
      case INVALID_PART_ORDER -> S3Error.InvalidPartOrder;
      case PART_TOO_SMALL -> S3Error.EntityTooSmall;
      case OBJECT_TOO_LARGE -> S3Error.EntityTooLarge;
      case QUOTA_EXCEEDED -> S3Error.QuotaExceeded;
      case TOO_MANY_BUCKETS -> S3Error.TooManyBuckets;
      case TOO_MANY_PARTS -> S3Error.TooManyParts;
      case INVALID_BUCKET_NAME -> S3Error.InvalidBucketName;
      case INVALID_RETENTION_PERIOD -> S3Error.InvalidRetentionPeriod;
      case INVALID_TAG -> S3Error.InvalidTag;
      case TOO_MANY_TAGS -> S3Error.BadRequest;
      case MALFORMED_DOCUMENT -> S3Error.MalformedXML;
      case INVALID_ARGUMENT -> S3Error.InvalidArgument;
      case INVALID_REQUEST -> S3Error.InvalidRequest;
      case NOT_SUPPORTED -> S3Error.NotImplemented;
      case BUSY -> S3Error.SlowDown;
      case UNAVAILABLE -> S3Error.ServiceUnavailable;
      case INTERNAL -> S3Error.InternalError;
    };
  }
}
