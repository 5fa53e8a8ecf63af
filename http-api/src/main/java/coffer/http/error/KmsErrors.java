package coffer.http.error;

import coffer.kms.key.KmsException;

/**
 * The mapping of KMS errors to S3 errors: {@code KMS.} codes with status 400, but AccessDenied with
 * 403 if the caller may not use the key. The message is that of KMS.
 */
final class KmsErrors {
  private KmsErrors() {}

  static S3Exception toS3(KmsException refusal) {
    var message = refusal.getMessage() == null ? "" : refusal.getMessage();
    return switch (refusal.code()) {
      case AccessDeniedException -> new S3Exception(S3Error.AccessDenied, message);
      case NotFoundException, InvalidArnException, ValidationException ->
          new S3Exception(S3Error.KmsNotFound, message);
      case DisabledException -> new S3Exception(S3Error.KmsDisabled, message);
      case KMSInvalidStateException, ConflictException ->
          new S3Exception(S3Error.KmsInvalidState, message);
      case InvalidKeyUsageException, UnsupportedOperationException, IncorrectKeyException ->
          new S3Exception(S3Error.KmsInvalidKeyUsage, message);
      case DependencyTimeoutException, KeyUnavailableException ->
          new S3Exception(S3Error.ServiceUnavailable);
      case LimitExceededException, ThrottlingException ->
          new S3Exception(S3Error.SlowDown, message);
      case KMSInternalException -> new S3Exception(S3Error.InternalError);
      // The remaining codes indicate an invalid request by Coffer itself or damaged ciphertext.
      // These are internal errors, whose details are not revealed to clients.
      case AlreadyExistsException,
          CustomKeyStoreNotFoundException,
          DryRunOperationException,
          ExpiredImportTokenException,
          IncorrectKeyMaterialException,
          InvalidCiphertextException,
          InvalidGrantTokenException,
          InvalidImportTokenException,
          InvalidMarkerException,
          KMSInvalidMacException,
          KMSInvalidSignatureException,
          MalformedPolicyDocumentException,
          NotAuthorizedException,
          SerializationException,
          TagException,
          UnknownOperationException ->
          new S3Exception(S3Error.InternalError);
    };
  }
}
