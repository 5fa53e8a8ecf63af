package coffer.http.auth.sigv4;

import java.util.Optional;

/**
 * The signing mode of a request body, given by {@code x-amz-content-sha256}, with the data needed
 * to verify it. See the AWS page "Signature Calculations for the Authorization Header: Transferring
 * Payload in Multiple Chunks".
 */
public sealed interface PayloadSigning {

  /** The SHA-256 of the whole body is signed. */
  record Hashed(String sha256Hex) implements PayloadSigning {}

  /** {@code UNSIGNED-PAYLOAD}, and presigned URLs. */
  record Unsigned() implements PayloadSigning {}

  /**
   * A browser upload: the policy of the form is signed, the file is not.
   *
   * @param date {@code x-amz-date}; empty with signature version 2
   */
  record SignedPolicy(Optional<String> date) implements PayloadSigning {}

  /** {@code STREAMING-UNSIGNED-PAYLOAD-TRAILER}: aws-chunked with a trailing checksum. */
  record UnsignedChunks() implements PayloadSigning {}

  /**
   * {@code STREAMING-AWS4-HMAC-SHA256-PAYLOAD}, with or without {@code -TRAILER}: every chunk is
   * signed.
   *
   * @param signingKey the derived key; secret
   * @param seedSignature the request's own signature, hex
   * @param date {@code x-amz-date}
   * @param scope {@code date/region/service/aws4_request}
   */
  record SignedChunks(
      byte[] signingKey, String seedSignature, String date, String scope, boolean trailer)
      implements PayloadSigning {
    @Override
    public String toString() {
      return "SignedChunks[" + scope + "]";
    }
  }
}
