package coffer.http.auth.admission;

import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;

/** The requests that need {@link TransferSlots}. */
final class Transfer {
  /** A body up to this size needs no buffers. */
  private static final long SMALL_BYTES_MAX = 64 * 1024;

  private Transfer() {}

  /** Whether a request can move a large object. The size of a download is not known yet. */
  static boolean isPossible(S3Request request) {
    return request.method().equals("GET") && request.key().isPresent()
        || request.headers().has("x-amz-copy-source")
        || request.entity() instanceof Entity.Streamed body
            && body.length().orElse(Long.MAX_VALUE) > SMALL_BYTES_MAX;
  }
}
