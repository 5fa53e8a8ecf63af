package coffer.node.backup.replication;

import coffer.kms.key.KmsException;
import coffer.node.config.remote.RemoteFailure;
import java.util.Set;

/** A version that cannot be sent as things are. It is marked as failed, and waits for a resync. */
final class Refusal extends RuntimeException {
  /** These would meet every version alike, and end when an operator acts. */
  private static final Set<String> OF_THE_DESTINATION =
      Set.of(
          "AuthorizationHeaderMalformed",
          "ExpiredToken",
          "InvalidAccessKeyId",
          "InvalidToken",
          "NoSuchBucket",
          "QuotaExceeded",
          "RequestTimeTooSkewed",
          "SignatureDoesNotMatch",
          "XMinioAdminBucketQuotaExceeded");

  /** These are faults of one attempt. */
  private static final Set<String> OF_THE_ATTEMPT =
      Set.of("IncompleteBody", "NoSuchUpload", "OperationAborted");

  Refusal(String reason) {
    super(reason, null, false, false);
  }

  /** Whether sending again is of no use. Anything else is an outage, and the version waits. */
  static boolean is(RuntimeException failure) {
    return switch (failure) {
      case Refusal _ -> true;
      case KmsException key ->
          key.httpStatus() < 500 && key.code() != KmsException.Code.ThrottlingException;
      case RemoteFailure remote ->
          !remote.isPassing()
              && remote.status() >= 400
              // Without a code it is the answer of a proxy, or of something that is no store.
              && !remote.code().isEmpty()
              && !OF_THE_DESTINATION.contains(remote.code())
              && !OF_THE_ATTEMPT.contains(remote.code());
      default -> false;
    };
  }
}
