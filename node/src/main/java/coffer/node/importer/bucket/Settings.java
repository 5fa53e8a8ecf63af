package coffer.node.importer.bucket;

import coffer.node.config.StartException;
import coffer.node.importer.report.Report;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.store.StoreException;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that a bucket has in the source.
 *
 * @param ofMinio whether MinIO wrote them, which gives policies another meaning than AWS does
 */
public record Settings(String bucket, Map<Setting, byte[]> documents, boolean ofMinio) {
  /** Asks the source. A setting that it refuses to show is reported. */
  public static Settings read(Side source, String bucket, Report report) {
    var probe = source.get("/" + bucket, Listings.ONE_KEY);
    var server = probe.header("server").orElse("").toLowerCase(Locale.ROOT);
    boolean minio = source.isMinio(bucket);
    var documents = new EnumMap<Setting, byte[]>(Setting.class);
    for (var setting : Setting.values()) {
      try {
        if (setting != Setting.QUOTA || server.contains("coffer")) {
          documents.put(setting, source.get("/" + bucket, setting.query()).body());
        } else if (minio) {
          documents.put(
              setting,
              source.get("/minio/admin/v3/get-bucket-quota", Map.of("bucket", bucket)).body());
        }
      } catch (SideFailure failed) {
        // Without these two, old versions and locks would be overlooked.
        boolean needed = setting == Setting.VERSIONING || setting == Setting.LOCK;
        if (failed.isGeneral() || failed.remote().isPassing() || needed && failed.status() == 403) {
          throw new StartException(
              "bucket " + bucket + ": " + setting.title + ": " + failed.getMessage());
        }
        if (failed.status() == 403) {
          report.leftBehind(
              "bucket " + bucket + ": " + setting.title, "unknown, since " + failed.getMessage());
        }
      }
    }
    // A store that does not know a subresource may answer with a listing.
    documents
        .values()
        .removeIf(body -> new String(body, StandardCharsets.UTF_8).contains("<ListBucketResult"));
    return new Settings(bucket, documents, minio);
  }

  /** With the settings of an export, but for versioning and Object Lock, which the data has. */
  public Settings with(Settings exported) {
    var all = new EnumMap<Setting, byte[]>(Setting.class);
    all.putAll(documents);
    exported.documents.forEach(
        (setting, document) -> {
          if (setting != Setting.VERSIONING && setting != Setting.LOCK) {
            all.put(setting, document);
          }
        });
    return new Settings(bucket, all, true);
  }

  Optional<byte[]> document(Setting setting) {
    return Optional.ofNullable(documents.get(setting)).filter(bytes -> bytes.length > 0);
  }

  /**
   * Empty also if the document has no elements.
   *
   * @throws StartException if it is malformed
   */
  Optional<XmlElement> xml(Setting setting) {
    try {
      return document(setting)
          .map(bytes -> XmlElement.parse(bytes, setting.root))
          .filter(root -> !root.children().isEmpty());
    } catch (StoreException malformed) {
      throw new StartException(
          "bucket " + bucket + ": " + setting.title + ": " + malformed.getMessage());
    }
  }

  /** {@code Enabled} or {@code Suspended}; empty if it has never been enabled. */
  Optional<String> versioning() {
    return xml(Setting.VERSIONING)
        .flatMap(root -> root.childText("Status"))
        .filter(status -> !status.isEmpty());
  }

  public boolean isVersioned() {
    return versioning().isPresent();
  }

  public boolean isLocked() {
    return xml(Setting.LOCK)
        .flatMap(root -> root.childText("ObjectLockEnabled"))
        .filter("Enabled"::equals)
        .isPresent();
  }
}
