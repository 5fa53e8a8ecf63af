package coffer.http.s3.access;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.header.CopySourceHeader;

/**
 * The kinds of {@code s3:PutObject} that AWS refuses without a signature, whatever policies say.
 */
final class AnonymousWrites {
  private AnonymousWrites() {}

  /** Fails with AccessDenied for an unsigned copy or beginning of a multipart upload. */
  static void require(S3Call call, String action) {
    if (!(call.caller() instanceof Caller.Anonymous) || !action.equals("s3:PutObject")) {
      return;
    }
    if (call.request().query().has("uploads")) {
      throw refused("initiate multipart uploads");
    }
    if (call.request().headers().has(CopySourceHeader.NAME)) {
      throw refused("copy objects");
    }
  }

  private static S3Exception refused(String what) {
    return new S3Exception(
        S3Error.AccessDenied, "Anonymous users cannot " + what + ".  Please authenticate.");
  }
}
