package coffer.node.replication;

import coffer.kms.key.KmsException;
import coffer.node.client.RemoteFailure;
import coffer.stage.Reason;
import coffer.store.StoreException;
import coffer.store.replication.ReplicationException;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A version that cannot be sent as things are. It is marked as failed, and waits for a resync. */
final class Refusal extends RuntimeException {
  static final String NOT_ELIGIBLE = "SrcObjectNotEligible";

  private static final Pattern CODE = Pattern.compile("[\\w.]{1,64}");

  /** These would meet every version alike, and end when an operator acts. */
  private static final Set<String> OF_THE_DESTINATION =
      Set.of(
          "AccountProblem",
          "AllAccessDisabled",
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
  static final Set<String> OF_THE_ATTEMPT =
      Set.of("IncompleteBody", "NoSuchUpload", "OperationAborted");

  private final String code;

  /**
   * @param code for the event
   */
  Refusal(String code, String reason) {
    super(reason, null, false, false);
    this.code = code;
  }

  /** The reason of a refusal in its event: AWS's code where it has one, else the destination's. */
  static String codeOf(RuntimeException refusal, boolean ofMarker) {
    return switch (refusal) {
      case Refusal own -> own.code;
      case ReplicationException denied -> denied.code();
      case KmsException key when key.code() == KmsException.Code.NotFoundException ->
          "SrcKmsKeyNotFound";
      case KmsException key when key.code() == KmsException.Code.AccessDeniedException ->
          "SrcGetObjectNotPermitted";
      case KmsException _ -> "SrcKmsKeyInvalidState";
      case RemoteFailure remote ->
          switch (remote.code()) {
            case "AccessDenied" -> ofMarker ? "DstDelObjNotPermitted" : "DstPutObjectNotPermitted";
            case "KMS.NotFoundException", "kms:KeyNotFound" -> "DstKmsKeyNotFound";
            case "KMS.DisabledException", "KMS.KMSInvalidStateException" -> "DstKmsKeyInvalidState";
            default -> CODE.matcher(remote.code()).matches() ? remote.code() : "DstRefused";
          };
      case StoreException _ -> "SrcObjectUnreadable";
      default -> "DstRefused";
    };
  }

  /** Whether sending again is of no use. Anything else is an outage, and the version waits. */
  static boolean is(RuntimeException failure) {
    return switch (failure) {
      case Refusal _ -> true;
      case ReplicationException denied -> !OF_THE_DESTINATION.contains(denied.code());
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

  /** Does work that concerns no version, so that whatever is refused is an outage. */
  static <T> T never(Supplier<T> work) {
    try {
      return work.get();
    } catch (RemoteFailure failed) {
      throw new IllegalStateException(Reason.of(failed), failed);
    }
  }

  /** An outage. */
  static IllegalStateException withoutVersioning(String bucket) {
    return new IllegalStateException("its bucket " + bucket + " does not have versioning enabled");
  }
}
