package coffer.node.cli.importer.side;

import coffer.node.config.remote.listing.Listing;
import coffer.node.config.remote.listing.Listing.History;
import java.util.HashMap;
import java.util.Map;

/** The listings that an import asks its two sides for. */
public final class Listings {
  private Listings() {}

  /** With {@code metadata}, MinIO adds tags and locks; other stores ignore it. */
  public static Listing ofSource(Side source, String bucket, boolean versioned) {
    return versioned
        ? of(source, bucket, "ListVersionsResult", Map.of("versions", "", "metadata", "true"))
        : of(source, bucket, "ListBucketResult", Map.of("list-type", "2", "metadata", "true"));
  }

  /** The versions of one key in a source with versioning. */
  public static History inSource(Side source, String bucket, String key) {
    return of(source, bucket, "ListVersionsResult", Map.of("versions", "", "prefix", key))
        .first(key);
  }

  public static Listing ofTarget(Side target, String bucket) {
    return of(target, bucket, "ListImportedVersionsResult", Map.of("import", ""));
  }

  /** The versions of one key in the target. */
  public static History inTarget(Side target, String bucket, String key) {
    return of(target, bucket, "ListImportedVersionsResult", Map.of("import", "", "prefix", key))
        .first(key);
  }

  private static Listing of(Side side, String bucket, String root, Map<String, String> kind) {
    return new Listing(
        next -> {
          var query = new HashMap<>(kind);
          query.put("encoding-type", "url");
          query.putAll(next);
          return side.get("/" + bucket, query).xml(root);
        });
  }
}
