package coffer.http.s3.header;

import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.wire.Headers;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import java.util.LinkedHashMap;
import java.util.Map;

/** The response headers of PutObject, CopyObject and CreateMultipartUpload. */
public final class WriteHeaders {
  private WriteHeaders() {}

  /** The headers for a new object. */
  public static Map<String, String> of(Bucket bucket, ObjectInfo info, Headers request) {
    var headers = ofEncryption(info.encryption(), request);
    headers.putAll(VersionIds.ofWrite(info));
    LifecycleHeaders.addExpiration(headers, bucket, info);
    return headers;
  }

  /**
   * The encryption headers, including the client's encryption context, which reads do not return.
   */
  public static Map<String, String> ofEncryption(ObjectEncryption encryption, Headers request) {
    var headers = new LinkedHashMap<>(EncryptionDecider.describe(encryption, request));
    if (encryption.algorithm().usesKms()) {
      request
          .first(EncryptionHeaders.CONTEXT)
          .ifPresent(context -> headers.put(EncryptionHeaders.CONTEXT, context));
    }
    return headers;
  }
}
