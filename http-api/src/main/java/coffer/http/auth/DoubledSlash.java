package coffer.http.auth;

import coffer.http.auth.sigv4.SignedRequest;
import coffer.http.wire.S3Request;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;

/**
 * The workaround for a superfluous slash that the AWS SDK for JavaScript inserts between a
 * directory bucket and the key if the endpoint is an IP address: {@code /BUCKET//KEY}, or {@code
 * /BUCKET//} for the bucket itself. Since older releases and other clients do not do this, the path
 * alone does not distinguish {@code KEY} from {@code /KEY}. The CreateSession request does: {@code
 * /BUCKET//?session} has no other meaning. The session ticket records it, which also covers URLs
 * presigned with the session. The few requests without a session, mainly copies, are recognized by
 * the SDK's release in the user agent.
 */
public final class DoubledSlash {
  private static final String CLIENT = "aws-sdk-js/3.";

  /** The first release, {@code 3.N}, that inserts the slash. */
  private static final int SINCE = 931;

  private DoubledSlash() {}

  /** Whether the path has a double slash after the bucket. */
  public static boolean isIn(S3Request request) {
    var path = request.rawPath();
    var bucket = request.addressed().orElse("");
    return path.startsWith("//", bucket.length() + 1) && path.startsWith(bucket, 1);
  }

  /** Whether the client has inserted the slash into a request signed with long-term credentials. */
  static boolean isSentByClient(S3Request request) {
    return isIn(request)
        && BucketNames.kindOf(request.bucket().orElse("")) == BucketKind.DIRECTORY
        && (isCreateSession(request) || (release(request) >= SINCE && !isLink(request)));
  }

  /** The user agent of a link is its holder's, who must not choose another key by it. */
  private static boolean isLink(S3Request request) {
    return SignedRequest.isPresigned(request.query());
  }

  private static boolean isCreateSession(S3Request request) {
    return request.key().filter("/"::equals).isPresent() && request.query().has("session");
  }

  /** The {@code N} of release {@code 3.N}; 0 for any other client. */
  private static int release(S3Request request) {
    var headers = request.headers();
    var agent = headers.first("x-amz-user-agent").or(() -> headers.first("user-agent")).orElse("");
    int release = 0;
    for (int at = CLIENT.length(); agent.startsWith(CLIENT) && at < agent.length(); at++) {
      int digit = agent.charAt(at) - '0';
      if (digit < 0 || digit > 9 || release > 100_000) {
        break;
      }
      release = 10 * release + digit;
    }
    return release;
  }

  /** Returns the request with the corrected key. The raw path, which is signed, stays unchanged. */
  static S3Request removeFrom(S3Request request) {
    if (!isIn(request)) {
      return request;
    }
    return request.to(
        request.bucket(), request.key().map(key -> key.substring(1)).filter(key -> !key.isEmpty()));
  }
}
