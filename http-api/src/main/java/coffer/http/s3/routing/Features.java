package coffer.http.s3.routing;

import java.util.Map;
import java.util.Optional;

/** The names of S3 features by subresource, for error messages. */
final class Features {
  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry("abac", "Attribute-Based Access Control"),
          Map.entry("accelerate", "Transfer Acceleration"),
          Map.entry("acl", "Access Control Lists"),
          Map.entry("analytics", "Analytics"),
          Map.entry("annotation", "Annotations"),
          Map.entry("append", "this form of append"),
          Map.entry("cors", "Cross-Origin Resource Sharing"),
          Map.entry("delete", "this form of delete"),
          Map.entry("encryption", "UpdateObjectEncryption"),
          Map.entry("import", "imports"),
          Map.entry("intelligent-tiering", "Intelligent-Tiering"),
          Map.entry("inventory", "Inventory"),
          Map.entry("legal-hold", "Object Lock"),
          Map.entry("logging", "Server Access Logging"),
          Map.entry("metadataConfiguration", "Metadata Tables"),
          Map.entry("metadataInventoryTable", "Metadata Tables"),
          Map.entry("metadataJournalTable", "Metadata Tables"),
          Map.entry("metadataTable", "Metadata Tables"),
          Map.entry("metrics", "Metrics"),
          Map.entry("notification", "Event Notifications"),
          Map.entry("object-lock", "Object Lock"),
          Map.entry("ownershipControls", "Object Ownership"),
          Map.entry("policyStatus", "Policy Status"),
          Map.entry("publicAccessBlock", "Public Access Block"),
          Map.entry("replica", "Replication"),
          Map.entry("replication", "Replication"),
          Map.entry("replication-resync", "Replication"),
          Map.entry("replication-status", "Replication"),
          Map.entry("requestPayment", "Requester Pays"),
          Map.entry("restore", "RestoreObject"),
          Map.entry("retention", "Object Lock"),
          Map.entry("select", "SelectObjectContent"),
          Map.entry("tagging", "Tagging"),
          Map.entry("torrent", "Torrent"),
          Map.entry("versioning", "Object Versioning"),
          Map.entry("versions", "Object Versioning"),
          Map.entry("website", "Website Hosting"));

  /** What users of a missing feature can do instead, in one sentence, by the feature's name. */
  private static final Map<String, String> INSTEAD =
      Map.ofEntries(
          Map.entry(
              "Analytics", "Inventory reports (PutBucketInventoryConfiguration) list all objects."),
          Map.entry("Annotations", "Use tags or metadata of objects."),
          Map.entry("Intelligent-Tiering", "All objects are in one tier."),
          Map.entry("Metadata Tables", "Use inventory reports (PutBucketInventoryConfiguration)."),
          Map.entry("Metrics", "Every node has metrics of its requests at /-/metrics."),
          Map.entry("Object Lambda", "Read the object with GetObject and change it there."),
          Map.entry("RestoreObject", "Objects are never archived: read them with GetObject."),
          Map.entry(
              "SelectObjectContent",
              "Read the object with GetObject, in ranges if it is Parquet, and query it there."),
          Map.entry("Torrent", "Use GetObject or a presigned URL."),
          Map.entry("Transfer Acceleration", "Send requests to the nearest node."));

  private Features() {}

  /** Returns the sentence for users of a feature that no bucket has; empty for others. */
  static String instead(String feature) {
    return INSTEAD.getOrDefault(feature, "");
  }

  /** Returns the feature if S3 has such a subresource of buckets or objects. */
  static Optional<String> of(String subresource) {
    return Optional.ofNullable(NAMES.get(subresource));
  }
}
