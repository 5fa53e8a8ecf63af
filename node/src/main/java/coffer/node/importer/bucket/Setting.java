package coffer.node.importer.bucket;

import java.util.Map;

/** A setting of a bucket that an import looks at. */
enum Setting {
  VERSIONING("versioning", "versioning", "versioning.xml", "VersioningConfiguration"),
  LOCK("Object Lock", "object-lock", "object-lock.xml", "ObjectLockConfiguration"),
  ENCRYPTION(
      "encryption", "encryption", "bucket-encryption.xml", "ServerSideEncryptionConfiguration"),
  TAGS("tags", "tagging", "tagging.xml", "Tagging"),
  CORS("CORS", "cors", "cors.xml", "CORSConfiguration"),
  WEBSITE("website", "website", "", "WebsiteConfiguration"),
  PUBLIC_ACCESS("public access block", "publicAccessBlock", "", "PublicAccessBlockConfiguration"),
  POLICY("policy", "policy", "policy.json", ""),
  /** MinIO's is JSON, and Coffer's XML. */
  QUOTA("quota", "quota", "quota.json", ""),
  LIFECYCLE("lifecycle", "lifecycle", "lifecycle.xml", "LifecycleConfiguration"),
  ACL("ACL", "acl", "", "AccessControlPolicy"),
  LOGGING("access logging", "logging", "", "BucketLoggingStatus"),
  NOTIFICATION("notifications", "notification", "notification.xml", "NotificationConfiguration"),
  REPLICATION("replication", "replication", "replication.xml", "ReplicationConfiguration");

  final String title;
  final String subresource;

  /** In MinIO's export; empty if that has none. */
  final String file;

  /** The root element; empty for JSON. */
  final String root;

  Setting(String title, String subresource, String file, String root) {
    this.title = title;
    this.subresource = subresource;
    this.file = file;
    this.root = root;
  }

  /** How a finding names it. */
  String subjectIn(String bucket) {
    return "bucket " + bucket + ": " + title;
  }

  Map<String, String> query() {
    return Map.of(subresource, "");
  }
}
