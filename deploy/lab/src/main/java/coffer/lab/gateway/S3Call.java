package coffer.lab.gateway;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The S3 operation that a request asks for, with its bucket and key.
 *
 * @param operation AWS's name, such as {@code GetObject}; {@code Other} if none fits
 * @param bucket empty for operations of the service
 * @param key empty for operations of a bucket
 */
public record S3Call(String operation, String bucket, String key) {
  private static final String OTHER = "Other";

  /** Operations of buckets by method and subresource; the last of a method has none. */
  private static final Map<String, String> OF_BUCKET =
      table(
          """
          GET session CreateSession
          GET list-type ListObjectsV2
          GET uploads ListMultipartUploads
          GET versions ListObjectVersions
          GET location GetBucketLocation
          GET policy GetBucketPolicy
          GET encryption GetBucketEncryption
          GET lifecycle GetBucketLifecycleConfiguration
          GET versioning GetBucketVersioning
          GET tagging GetBucketTagging
          GET acl GetBucketAcl
          GET cors GetBucketCors
          GET object-lock GetObjectLockConfiguration
          GET - ListObjects
          PUT policy PutBucketPolicy
          PUT encryption PutBucketEncryption
          PUT lifecycle PutBucketLifecycleConfiguration
          PUT versioning PutBucketVersioning
          PUT tagging PutBucketTagging
          PUT acl PutBucketAcl
          PUT cors PutBucketCors
          PUT object-lock PutObjectLockConfiguration
          PUT - CreateBucket
          POST delete DeleteObjects
          POST - PostObject
          HEAD - HeadBucket
          DELETE policy DeleteBucketPolicy
          DELETE encryption DeleteBucketEncryption
          DELETE lifecycle DeleteBucketLifecycle
          DELETE tagging DeleteBucketTagging
          DELETE cors DeleteBucketCors
          DELETE - DeleteBucket
          """);

  private static final Map<String, String> OF_OBJECT =
      table(
          """
          GET uploadId ListParts
          GET attributes GetObjectAttributes
          GET tagging GetObjectTagging
          GET acl GetObjectAcl
          GET retention GetObjectRetention
          GET legal-hold GetObjectLegalHold
          GET - GetObject
          HEAD - HeadObject
          PUT uploadId UploadPart
          PUT renameObject RenameObject
          PUT tagging PutObjectTagging
          PUT acl PutObjectAcl
          PUT retention PutObjectRetention
          PUT legal-hold PutObjectLegalHold
          PUT encryption UpdateObjectEncryption
          PUT - PutObject
          POST uploads CreateMultipartUpload
          POST uploadId CompleteMultipartUpload
          DELETE uploadId AbortMultipartUpload
          DELETE tagging DeleteObjectTagging
          DELETE - DeleteObject
          """);

  /** The subresources without a row above. Their requests are not those of the bucket or object. */
  private static final Set<String> OTHER_SUBRESOURCES =
      Set.of(
          "abac",
          "accelerate",
          "analytics",
          "intelligent-tiering",
          "inventory",
          "logging",
          "metadataConfiguration",
          "metadataInventoryTable",
          "metadataJournalTable",
          "metadataTable",
          "metrics",
          "notification",
          "ownershipControls",
          "policyStatus",
          "publicAccessBlock",
          "replication",
          "requestPayment",
          "torrent",
          "website");

  /** The operations that the gateway tells apart. */
  public static final Set<String> OPERATIONS = operations();

  private static final Set<String> WRITES =
      Set.of(
          "PutObject",
          "PostObject",
          "CopyObject",
          "UploadPart",
          "UploadPartCopy",
          "CompleteMultipartUpload");

  static final List<String> LATE =
      List.of("CompleteMultipartUpload", "CopyObject", "UploadPartCopy");

  static final List<String> CONDITIONAL =
      List.of("PutObject", "CopyObject", "CompleteMultipartUpload", "DeleteObject", "RenameObject");

  private static Map<String, String> table(String lines) {
    var table = new LinkedHashMap<String, String>();
    for (var line : lines.lines().toList()) {
      var words = line.split(" ");
      table.put(words[0] + " " + words[1], words[2]);
    }
    return table;
  }

  private static Set<String> operations() {
    var all = new TreeSet<>(List.of("ListBuckets", "CopyObject", "UploadPartCopy", OTHER));
    all.addAll(OF_BUCKET.values());
    all.addAll(OF_OBJECT.values());
    return Set.copyOf(all);
  }

  static S3Call of(MessageHead request) {
    var target = request.word(1);
    int question = target.indexOf('?');
    var path = question < 0 ? target : target.substring(0, question);
    var query = question < 0 ? "" : target.substring(question + 1);
    // S3 Control: the host has an account, and the path no object.
    if (path.startsWith("/v20180820/") && request.header("x-amz-account-id").isPresent()) {
      return new S3Call(OTHER, "", "");
    }
    var bucket = virtualBucket(request.host().toLowerCase(Locale.ROOT));
    var key = path.startsWith("/") ? path.substring(1) : path;
    if (bucket.isEmpty()) {
      int slash = key.indexOf('/');
      bucket = decoded(slash < 0 ? key : key.substring(0, slash));
      key = slash < 0 ? "" : key.substring(slash + 1);
    }
    key = decoded(key);
    return new S3Call(operation(request, bucket, key, query), bucket, key);
  }

  private static String operation(MessageHead request, String bucket, String key, String query) {
    var method = request.word(0);
    if (bucket.isEmpty()) {
      var read =
          query.equals("session") || query.equals("session=") ? "CreateSession" : "ListBuckets";
      return method.equals("GET") ? read : OTHER;
    }
    var table = key.isEmpty() ? OF_BUCKET : OF_OBJECT;
    var found = table.getOrDefault(method + " -", OTHER);
    if (!query.isEmpty()) {
      for (var parameter : query.split("&")) {
        int equals = parameter.indexOf('=');
        var name = equals < 0 ? parameter : parameter.substring(0, equals);
        var special = OTHER_SUBRESOURCES.contains(name) ? OTHER : table.get(method + " " + name);
        if (special != null) {
          found = special;
          break;
        }
      }
    }
    boolean copies = request.headers().containsKey("x-amz-copy-source");
    return switch (found) {
      case "PutObject" -> copies ? "CopyObject" : found;
      case "UploadPart" -> copies ? "UploadPartCopy" : found;
      default -> found;
    };
  }

  /** Returns the bucket of {@code <bucket>.localhost}, {@code <bucket>.s3…} and the like. */
  private static String virtualBucket(String name) {
    int service = name.lastIndexOf(".s3");
    if (service > 0) {
      return name.substring(0, service);
    }
    if (name.endsWith(".localhost") && !name.equals("s3.localhost")) {
      return name.substring(0, name.length() - ".localhost".length());
    }
    int dot = name.indexOf('.');
    var label = dot < 0 ? "" : name.substring(0, dot);
    return isOfZone(label) ? label : "";
  }

  private static boolean isOfZone(String bucket) {
    return bucket.endsWith("--x-s3") || bucket.endsWith("--xa-s3");
  }

  /** Decodes percent signs, not plus signs. A wrong escape is left as it is. */
  static String decoded(String text) {
    if (text.indexOf('%') < 0) {
      return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException wrong) {
      return text;
    }
  }

  /** Returns the zone of a directory bucket or of an access point for one; empty for others. */
  public String zoneOfBucket() {
    if (!isOfZone(bucket)) {
      return "";
    }
    var name = bucket.substring(0, bucket.lastIndexOf("--"));
    int zone = name.lastIndexOf("--");
    return zone < 0 ? "" : name.substring(zone + 2);
  }

  /** Whether S3 may send 200 before it is done, and tells the result, or an error, in the body. */
  boolean answersLate() {
    return LATE.contains(operation);
  }

  /** Whether the operation changes an object, and takes a condition on it. */
  public boolean mayConflict() {
    return CONDITIONAL.contains(operation);
  }

  /** Whether the operation stores data of an object. */
  public boolean isWrite() {
    return WRITES.contains(operation);
  }
}
