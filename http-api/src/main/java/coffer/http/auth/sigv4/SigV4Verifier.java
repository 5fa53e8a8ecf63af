package coffer.http.auth.sigv4;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Request;
import coffer.store.bucket.RegionAliases;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The verifier of SigV4 signatures, which compares them in constant time. All {@code x-amz-*} and
 * {@code x-coffer-*} headers must be signed, so that the holder of a presigned URL cannot change
 * the request with additional headers.
 */
public final class SigV4Verifier {
  /** The prefix of Coffer's own headers. */
  public static final String OWN_HEADERS = "x-coffer-";

  private static final Set<String> GLOBAL = Set.of("iam", "sts", "coffer");
  private static final Set<String> S3 = Set.of("s3", "s3express");

  private final String region;
  private final RegionAliases aliases;
  private final Clock clock;
  private final SigningKey keys = new SigningKey();

  /**
   * @param region the region that credential scopes must have; IAM and STS clients may also use
   *     us-east-1, the region of these services' global endpoints on AWS
   */
  public SigV4Verifier(String region, Clock clock) {
    this(region, RegionAliases.NONE, clock);
  }

  /**
   * @param aliases further regions, for S3 only
   */
  public SigV4Verifier(String region, RegionAliases aliases, Clock clock) {
    this.region = region;
    this.aliases = aliases;
    this.clock = clock;
  }

  /** The clock by which signatures expire. */
  public Clock clock() {
    return clock;
  }

  /**
   * Verifies the signature of a request. Fails, for example, with SignatureDoesNotMatch,
   * RequestTimeTooSkewed or AccessDenied (for an expired presigned URL).
   *
   * @return the signing mode of the body, which must be verified while it is read
   */
  public PayloadSigning verify(S3Request request, SignedRequest signed, String secret) {
    var declared = PayloadHash.declared(request);
    if (declared.isEmpty() && !signed.presigned()) {
      throw new S3Exception(
          S3Error.InvalidRequest, "Missing required header for this request: x-amz-content-sha256");
    }
    declared.ifPresent(PayloadHash::requireKnown);
    var hashes = new LinkedHashSet<String>();
    declared.ifPresent(hashes::add);
    if (signed.presigned()) {
      hashes.add(PayloadHash.UNSIGNED);
    }
    var key = verified(request, signed, secret, hashes);
    return PayloadHash.signing(declared.orElse(PayloadHash.UNSIGNED), signed, key);
  }

  /**
   * Verifies a request to KMS, STS or IAM, whose clients sign the hash of the body but do not send
   * it in a header.
   *
   * @param wholeBody the complete body, as received
   */
  public PayloadSigning verify(
      S3Request request, SignedRequest signed, String secret, byte[] wholeBody) {
    var hash = Crypto.sha256Hex(wholeBody);
    if (PayloadHash.declared(request).filter(declared -> !declared.equals(hash)).isPresent()) {
      throw new S3Exception(S3Error.XAmzContentSHA256Mismatch);
    }
    verified(request, signed, secret, Set.of(hash));
    return new PayloadSigning.Hashed(hash);
  }

  /**
   * Verifies the signature of a browser upload, which is that of its policy. The policy says itself
   * when it expires.
   */
  public PayloadSigning verify(SignedPolicy policy, String secret) {
    var signed = policy.signature();
    try {
      checkRegion(signed);
    } catch (S3Exception otherRegion) {
      throw SigV4Errors.ofForm(otherRegion);
    }
    var key = keys.of(secret, signed.scopeDate(), signed.region(), signed.service());
    if (!signed.hasSignature(Crypto.hmacHex(key, policy.base64()))) {
      throw SigV4Errors.mismatch(signed, policy.base64(), Optional.empty());
    }
    return new PayloadSigning.SignedPolicy(Optional.of(signed.date()));
  }

  /** Performs the checks that need no body: region, signed headers and time. */
  public void verifyHead(S3Request request, SignedRequest signed) {
    checkRegion(signed);
    checkSignedHeaders(request, signed);
    new SignedTime(clock).check(request, signed);
  }

  /** Verifies the signature for one of the payload hashes and returns the signing key. */
  private byte[] verified(
      S3Request request, SignedRequest signed, String secret, Set<String> payloadHashes) {
    verifyHead(request, signed);
    var key = keys.of(secret, signed.scopeDate(), signed.region(), signed.service());
    var candidates = candidates(request, request.headers(), signed, payloadHashes);
    if (isSigned(candidates, signed, key)) {
      return key;
    }
    for (var headers : variants(request.headers())) {
      if (isSigned(candidates(request, headers, signed, payloadHashes), signed, key)) {
        return key;
      }
    }
    var canonical = candidates.getFirst();
    throw SigV4Errors.mismatch(
        signed,
        CanonicalRequest.toSign(signed.date(), signed.scope(), canonical),
        Optional.of(canonical));
  }

  /** The other forms in which a client may have signed its headers. */
  private static List<Headers> variants(Headers sent) {
    return HostHeaderVariants.others(sent.first("host").orElse("")).stream()
        .map(host -> sent.with("host", host))
        .toList();
  }

  private static boolean isSigned(List<String> candidates, SignedRequest signed, byte[] key) {
    for (var canonical : candidates) {
      var toSign = CanonicalRequest.toSign(signed.date(), signed.scope(), canonical);
      if (signed.hasSignature(Crypto.hmacHex(key, toSign))) {
        return true;
      }
    }
    return false;
  }

  /**
   * The possible canonical requests. Some clients sign the path as sent, although S3 would encode
   * it differently; both variants decode to the same key.
   */
  private static List<String> candidates(
      S3Request request, Headers headers, SignedRequest signed, Set<String> payloadHashes) {
    var queries = CanonicalRequest.queries(request.query());
    var encoded = CanonicalRequest.path(request.rawPath());
    var sent = request.rawPath();
    var paths = encoded.equals(sent) ? List.of(sent) : List.of(encoded, sent);
    var candidates = new ArrayList<String>();
    for (var hash : payloadHashes) {
      for (var path : paths) {
        for (var query : queries) {
          candidates.add(
              CanonicalRequest.of(
                  request.method(), path, query, headers, signed.signedHeaders(), hash));
        }
      }
    }
    return candidates;
  }

  /** Checks the region. Clients of stores without regions leave it empty. */
  private void checkRegion(SignedRequest signed) {
    var given = signed.region();
    boolean global = GLOBAL.contains(signed.service()) && given.equals("us-east-1");
    boolean s3 = S3.contains(signed.service());
    if (!given.equals(region) && !given.isEmpty() && !global && !(s3 && aliases.includes(given))) {
      var advice = s3 ? ". " + RegionAliases.advice(region) : "";
      throw SigV4Errors.credential(
          signed.presigned(),
          "the region '" + signed.region() + "' is wrong; expecting '" + region + "'" + advice,
          Map.of("Region", region, "x-amz-bucket-region", region));
    }
  }

  private static void checkSignedHeaders(S3Request request, SignedRequest signed) {
    if (!signed.signedHeaders().contains("host")) {
      throw SigV4Errors.malformed(signed.presigned(), "the host header must be signed.");
    }
    var unsigned = new ArrayList<String>(0);
    for (var name : request.headers().values().keySet()) {
      if ((name.startsWith("x-amz-") || name.startsWith(OWN_HEADERS)) && !isSigned(name, signed)) {
        unsigned.add(name);
      }
    }
    if (!unsigned.isEmpty()) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "There were headers present in the request which were not signed",
          Map.of("HeadersNotSigned", String.join(", ", unsigned)));
    }
  }

  private static boolean isSigned(String name, SignedRequest signed) {
    return signed.presigned() && name.equals("x-amz-content-sha256")
        || signed.signedHeaders().contains(name);
  }
}
