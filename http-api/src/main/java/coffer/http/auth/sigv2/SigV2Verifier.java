package coffer.http.auth.sigv2;

import coffer.http.auth.sigv4.PayloadHash;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SigV4Errors;
import coffer.http.auth.sigv4.SignedPolicy;
import coffer.http.auth.sigv4.SignedTime;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.ClockLead;
import coffer.store.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The verifier of signatures of version 2, which are HMAC-SHA1 in Base64. */
public record SigV2Verifier(Clock clock) {
  private static final String ALGORITHM = "HmacSHA1";

  /** Seconds since 1970 with more digits are beyond the year 9999. */
  private static final int EXPIRES_DIGITS_MAX = 12;

  /** The week of Version 4, and the time by which the signer's clock may be ahead. */
  private static final Duration LIFETIME_MAX = Duration.ofDays(7).plusMinutes(15);

  /**
   * Verifies the signature of a request. Fails with SignatureDoesNotMatch, with
   * RequestTimeTooSkewed, with AccessDenied for an expired URL, or with
   * AuthorizationQueryParametersError for one that lasts more than a week.
   *
   * @return the signing mode of the body, which is not signed itself
   */
  public PayloadSigning verify(SigV2Request signed, String secret) {
    var request = signed.request();
    var signature = signed.signature();
    if (signature.presigned()) {
      var expires = request.query().first(SigV2Request.EXPIRES).orElse("");
      checkExpiry(expires);
      requireSame(signed, secret, expires);
    } else {
      new SignedTime(clock).check(request, signature);
      var headers = request.headers();
      requireSame(signed, secret, headers.has("x-amz-date") ? "" : headers.all("date").getFirst());
    }
    return PayloadHash.withoutSignedChunks(request);
  }

  /** Verifies the signature of a browser upload, which is that of its policy. */
  public static PayloadSigning verify(SignedPolicy policy, String secret) {
    if (!policy.signature().hasSignature(sign(secret, policy.base64()))) {
      throw SigV4Errors.mismatch(policy.signature(), policy.base64(), Optional.empty());
    }
    return new PayloadSigning.SignedPolicy(Optional.empty());
  }

  private void checkExpiry(String expires) {
    if (expires.length() > EXPIRES_DIGITS_MAX || !Ascii.only(expires, Ascii::isDigit)) {
      throw new S3Exception(
          S3Error.AccessDenied, "Invalid date (should be seconds since epoch): " + expires);
    }
    var end = Instant.ofEpochSecond(Long.parseLong(expires));
    var now = clock.instant();
    var left = Duration.between(now.minus(ClockLead.of(clock).ofDeadline(end, now)), end);
    if (left.compareTo(LIFETIME_MAX) > 0) {
      throw new S3Exception(
          S3Error.AuthorizationQueryParametersError,
          "Expires must be at most a week (604800 seconds) from now.");
    }
    if (!left.isPositive()) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "Request has expired",
          Map.of(
              "Expires", end.toString(),
              "ServerTime", now.truncatedTo(ChronoUnit.SECONDS).toString()));
    }
  }

  private static void requireSame(SigV2Request signed, String secret, String date) {
    var signature = signed.signature();
    var candidates = StringToSign.candidates(signed.request(), date.strip());
    for (var text : candidates) {
      if (signature.hasSignature(sign(secret, text))) {
        return;
      }
    }
    throw SigV4Errors.mismatch(signature, candidates.iterator().next(), Optional.empty());
  }

  /** Signs a text; returns the signature in Base64. */
  static String sign(String secret, String text) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
      return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e); // every JDK has it
    }
  }
}
