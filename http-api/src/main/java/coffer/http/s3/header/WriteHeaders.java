package coffer.http.s3.header;

import coffer.http.s3.encryption.EncryptionContexts;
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
  public static Map<String, String> of(
      Bucket bucket, LifecycleHeaders lifecycle, ObjectInfo info, Headers request) {
    var headers = ofEncryption(bucket, info.key(), info.encryption(), request);
    headers.putAll(VersionIds.ofWrite(info));
    lifecycle.addExpiration(headers, info);
    return headers;
  }

  /** The encryption headers. If the request has a context, they have it with the pair of S3. */
  public static Map<String, String> ofEncryption(
      Bucket bucket, String key, ObjectEncryption encryption, Headers request) {
    var headers = new LinkedHashMap<>(EncryptionDecider.describe(encryption, request));
    if (encryption.algorithm().usesKms() && request.has(EncryptionHeaders.CONTEXT)) {
      headers.put(EncryptionHeaders.CONTEXT, EncryptionContexts.header(bucket, key, encryption));
    }
    return headers;
  }
}
