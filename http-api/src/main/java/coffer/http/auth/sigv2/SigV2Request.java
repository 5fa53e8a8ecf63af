package coffer.http.auth.sigv2;

import coffer.http.auth.sigv4.SigV4Errors;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.auth.sigv4.SignedDate;
import coffer.http.auth.sigv4.SignedRequest;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A request with a signature of version 2, not yet verified. See the AWS page "Signing and
 * authenticating REST requests (AWS signature version 2)".
 *
 * @param request the request, with the headers that a presigned URL holds in its query
 * @param signature the access key ID and the signature in Base64; has neither scope nor signed
 *     headers. Its date is that of the request, empty for a presigned URL
 */
public record SigV2Request(S3Request request, SignedRequest signature) {
  private static final String SCHEME = "AWS ";
  private static final String ACCESS_KEY_ID = "AWSAccessKeyId";
  private static final String SIGNATURE = "Signature";
  static final String EXPIRES = "Expires";

  /** Headers without the prefix {@code x-amz-} that clients put into the query as well. */
  private static final Set<String> SIGNED = Set.of("content-md5", "content-type");

  /** Whether a request has a signature of version 2, in its query or header. */
  public static boolean isIn(S3Request request) {
    return isPresigned(request.query())
        || request.headers().first("authorization").filter(v -> v.startsWith(SCHEME)).isPresent();
  }

  /** Whether a query holds a signature of version 2, or a part of one. */
  public static boolean isPresigned(Query query) {
    return query.has(SIGNATURE) || query.has(ACCESS_KEY_ID);
  }

  /** Whether a signature of version 2 covers a query parameter. */
  public static boolean signs(String parameter) {
    return StringToSign.covers(parameter);
  }

  /**
   * Parses the signature. Fails with InvalidArgument or AccessDenied if it is malformed, and with
   * InvalidRequest for directory buckets and for what else version 2 does not protect.
   */
  public static SigV2Request parse(S3Request request) {
    if (request.bucket().filter(b -> BucketNames.kindOf(b) == BucketKind.DIRECTORY).isPresent()) {
      throw SigV4Errors.oldVersion();
    }
    var authorizations = request.headers().all("authorization");
    boolean presigned = isPresigned(request.query());
    if (authorizations.size() + (presigned ? 1 : 0) > 1
        || SignedRequest.isPresigned(request.query())) {
      throw SigV4Errors.twoMechanisms();
    }
    requireProtected(request);
    return presigned ? ofQuery(request) : ofHeader(request, authorizations.getFirst());
  }

  private static void requireProtected(S3Request request) {
    for (var name : request.headers().values().keySet()) {
      if (name.startsWith(SigV4Verifier.OWN_HEADERS)) {
        throw SigV4Errors.oldVersion("the header " + name);
      }
    }
    if (request.query().parameters().stream().anyMatch(StringToSign::hidesAnother)) {
      throw SigV4Errors.oldVersion("a parameter that contains another one");
    }
  }

  private static SigV2Request ofHeader(S3Request request, String authorization) {
    var credential = authorization.substring(SCHEME.length()).strip();
    int colon = credential.lastIndexOf(':');
    if (colon <= 0 || colon == credential.length() - 1) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "AWS authorization header is invalid.  Expected AwsAccessKeyId:signature",
          Map.of("ArgumentName", "Authorization"));
    }
    return new SigV2Request(
        request,
        SignedRequest.ofVersion2(
            credential.substring(0, colon),
            SignedDate.ofVersion2(request.headers()),
            credential.substring(colon + 1),
            false));
  }

  private static SigV2Request ofQuery(S3Request request) {
    var query = request.query();
    var accessKeyId = required(query, ACCESS_KEY_ID);
    // Base64 has no spaces: a space is a '+' that the client did not encode.
    var signature = required(query, SIGNATURE).replace(' ', '+');
    required(query, EXPIRES);
    return new SigV2Request(
        request.with(withHeadersOf(query, request.headers())),
        SignedRequest.ofVersion2(accessKeyId, "", signature, true));
  }

  private static String required(Query query, String name) {
    var found = "";
    for (var parameter : query.parameters()) {
      if (parameter.name().equals(name)) {
        if (!found.isEmpty()) {
          throw new S3Exception(
              S3Error.AccessDenied, "The " + name + " parameter was given more than once.");
        }
        found = parameter.value();
      }
    }
    if (found.isEmpty()) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "Query-string authentication requires the Signature, Expires and AWSAccessKeyId"
              + " parameters");
    }
    return found;
  }

  /**
   * Adds the headers that the signer has put into the query, as boto3 does. A client may send them
   * as headers as well, with the same value.
   */
  private static Headers withHeadersOf(Query query, Headers headers) {
    var all = new LinkedHashMap<>(headers.values());
    for (var parameter : query.parameters()) {
      var name = parameter.name().toLowerCase(Locale.ROOT);
      if (name.startsWith("x-amz-") || SIGNED.contains(name)) {
        // Headers are signed as lines, so such a one could stand in for the next.
        if (name.contains(":") || name.contains("\n") || parameter.value().contains("\n")) {
          throw SigV4Errors.oldVersion("a header that contains another one");
        }
        var given = new ArrayList<>(all.getOrDefault(name, List.of()));
        if (!given.contains(parameter.value())) {
          given.add(parameter.value());
        }
        if (given.size() > 1) {
          throw new S3Exception(
              S3Error.SignatureDoesNotMatch,
              "The request has two values for '" + name + "': in its query and in a header.");
        }
        all.put(name, List.copyOf(given));
      }
    }
    return new Headers(all);
  }
}
