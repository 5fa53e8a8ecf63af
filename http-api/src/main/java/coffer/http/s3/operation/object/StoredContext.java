package coffer.http.s3.operation.object;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.wire.sse.EncryptionContextHeader;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.store.encryption.ObjectEncryption;
import java.util.Map;

/**
 * The encryption context that an object was written with, for signed reads that ask for it. S3
 * never returns it, and CopyObject takes it from the request only: a client that is to keep it in a
 * copy has no other way to learn it.
 */
final class StoredContext {
  private static final String MODE = "x-coffer-encryption-context-mode";

  private StoredContext() {}

  /** Returns the response header for an object under a KMS key, also if its context is empty. */
  static Map<String, String> headers(S3Call call, ObjectEncryption encryption) {
    boolean told =
        encryption.algorithm().usesKms()
            && !(call.caller() instanceof Caller.Anonymous)
            && call.request().headers().first(MODE).filter("ENABLED"::equalsIgnoreCase).isPresent();
    return told
        ? Map.of(
            EncryptionHeaders.CONTEXT, EncryptionContextHeader.encode(encryption.userContext()))
        : Map.of();
  }
}
