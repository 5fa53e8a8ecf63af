package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.acl.RequestedAcl;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.header.StorageClasses;
import coffer.http.wire.Headers;
import coffer.leniency.Leniency;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.lock.ObjectLock;
import coffer.store.object.TagSet;
import java.util.Map;

/**
 * The headers for features that a bucket type does not support. Requests with them are rejected,
 * because the stored object would not have the requested properties. Directory buckets respond with
 * 501, see the AWS page "Differences for directory buckets".
 */
public final class UnsupportedObjectHeaders {
  private static final String CLICKHOUSE_REMEDY =
      " ClickHouse and chdb omit it only at a zonal host name: use the URL"
          + " http://BUCKET.s3express-ZONE.HOST:PORT/KEY, and make that name resolve to this"
          + " server.";

  private UnsupportedObjectHeaders() {}

  /** Creates the error {@code This bucket does not support <feature>}. */
  public static S3Exception feature(String feature) {
    return new S3Exception(S3Error.NotImplemented, "This bucket does not support " + feature);
  }

  /** Checks the headers of PutObject, CopyObject and CreateMultipartUpload. */
  public static void check(Bucket bucket, Headers headers) {
    switch (bucket.kind()) {
      case DIRECTORY -> {
        refuse(headers, "x-amz-acl", "Access Control Lists");
        refuseAll(headers, "x-amz-grant-", "Access Control Lists");
        refuse(headers, "x-amz-website-redirect-location", "Website Redirect");
        refuse(headers, TagSet.HEADER, "Object Tagging");
        refuseAll(headers, ObjectLock.PREFIX, "Object Lock");
        contentMd5(bucket, headers);
      }
      case GENERAL_PURPOSE -> {
        if (!ObjectOwnership.hasAcls(bucket)) {
          RequestedAcl.requireNone(bucket, headers);
        }
        refuseAll(headers, ObjectLock.PREFIX + "event-hold", "event holds of Object Lock");
      }
    }
  }

  /** Checks the {@code Content-Encoding} of CopyObject and CreateMultipartUpload. */
  public static void contentEncoding(S3Call call, Bucket bucket) {
    if (bucket.kind() == BucketKind.DIRECTORY
        && !ObjectHeaders.contentEncoding(call.request().headers().all("content-encoding"))
            .isEmpty()) {
      call.require(
          Leniency.ENCODING_OF_COPY_OR_UPLOAD,
          S3Error.NotImplemented,
          "This bucket does not support a Content-Encoding other than aws-chunked in this"
              + " operation.");
    }
  }

  /** Checks that a directory bucket has the storage class that renames and appends need. */
  static void requireExpress(S3Call call, Bucket bucket, String feature) {
    if (StorageClasses.isInLocalZone(bucket)) {
      call.require(
          Leniency.EXPRESS_OPERATIONS_IN_LOCAL_ZONE,
          S3Error.NotImplemented,
          "A bucket in a Local Zone does not support " + feature + ".");
    }
  }

  /** Rejects {@code Content-MD5} for directory buckets. */
  public static void contentMd5(Bucket bucket, Headers headers) {
    if (bucket.kind() == BucketKind.DIRECTORY && headers.has("content-md5")) {
      boolean clickHouse = headers.first("user-agent").orElse("").startsWith("ClickHouse");
      throw feature("Content Md5 header." + (clickHouse ? CLICKHOUSE_REMEDY : ""));
    }
  }

  private static void refuse(Headers headers, String name, String feature) {
    if (headers.first(name).filter(value -> !value.isBlank()).isPresent()) {
      throw withHeader(feature, name);
    }
  }

  private static void refuseAll(Headers headers, String prefix, String feature) {
    for (var name : headers.values().keySet()) {
      if (name.startsWith(prefix)) {
        throw withHeader(feature, name);
      }
    }
  }

  private static S3Exception withHeader(String feature, String header) {
    return new S3Exception(
        S3Error.NotImplemented,
        "This bucket does not support " + feature,
        Map.of("Header", header));
  }
}
