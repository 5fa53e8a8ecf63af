package coffer.http.auth.sigv4;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import java.util.List;
import java.util.Optional;

/**
 * The parsed authentication data of a request, not yet verified.
 *
 * @param date {@code x-amz-date}, {@code yyyyMMdd'T'HHmmss'Z'}
 * @param scopeDate {@code yyyyMMdd}, the day of {@code date}
 * @param service {@code s3}, {@code s3express}, {@code kms}, {@code sts} or {@code iam}
 * @param signedHeaders in lower case, in the order given by the client
 * @param signature 64 lower case hex digits
 * @param sessionToken {@code x-amz-s3session-token}, from header or query
 * @param presigned whether the signature is in the query
 */
public record SignedRequest(
    String accessKeyId,
    String date,
    String scopeDate,
    String region,
    String service,
    List<String> signedHeaders,
    String signature,
    Optional<String> sessionToken,
    boolean presigned) {

  /**
   * Parses header or query authentication; empty for an anonymous request. Fails with S3Exception
   * if it is malformed, if both are present, and for signature version 2, which only S3 supports.
   */
  public static Optional<SignedRequest> parse(S3Request request) {
    var authorizations = request.headers().all("authorization");
    boolean inQuery = QueryAuth.isIn(request.query());
    if (inQuery && !authorizations.isEmpty() || authorizations.size() > 1) {
      throw SigV4Errors.twoMechanisms();
    }
    if (inQuery) {
      return Optional.of(QueryAuth.parse(request));
    }
    if (request.query().has("AWSAccessKeyId") || request.query().has("Signature")) {
      throw SigV4Errors.oldVersion();
    }
    if (authorizations.isEmpty()) {
      return Optional.empty();
    }
    var authorization = authorizations.getFirst();
    if (authorization.startsWith("AWS ")) {
      throw SigV4Errors.oldVersion();
    }
    if (!authorization.startsWith(HeaderAuth.ALGORITHM)) {
      throw new S3Exception(S3Error.InvalidArgument, "Unsupported Authorization Type");
    }
    return Optional.of(HeaderAuth.parse(request, authorization));
  }

  /**
   * Creates the data of signature version 2, which has no scope.
   *
   * @param date like that of version 4, or empty
   */
  public static SignedRequest ofVersion2(
      String accessKeyId, String date, String signature, boolean presigned) {
    return new SignedRequest(
        accessKeyId, date, "", "", "s3", List.of(), signature, Optional.empty(), presigned);
  }

  /** Whether a query holds a signature of version 4, or a part of one. */
  public static boolean isPresigned(Query query) {
    return QueryAuth.isIn(query);
  }

  /** Whether the client sent the expected signature, compared in constant time. */
  public boolean hasSignature(String expected) {
    return Crypto.same(expected, signature);
  }

  /** {@code date/region/service/aws4_request}. */
  public String scope() {
    return scopeDate + "/" + region + "/" + service + "/aws4_request";
  }
}
