package coffer.node.importer.side;

import coffer.node.client.RemoteFailure;
import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Listing.History;
import coffer.node.config.StartException;
import coffer.store.StoreException;
import coffer.store.text.XmlElement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The listings that an import asks its two sides for. */
public final class Listings {
  /** The cheapest listing, which shows that a bucket is there. */
  public static final Map<String, String> ONE_KEY = Map.of("list-type", "2", "max-keys", "1");

  private static final int BUCKET_PAGES_MAX = 100_000;
  private static final List<String> SHORTER_PAGES = List.of("1000", "100", "1");

  /** A listing that cannot be continued. Other buckets may be readable. */
  public static final class Unreadable extends RuntimeException {
    private Unreadable(String reason) {
      super(reason, null, false, false);
    }
  }

  private Listings() {}

  public static Set<String> buckets(Side side) {
    var names = new TreeSet<String>();
    var tokens = new HashSet<String>();
    var query = Map.<String, String>of();
    while (true) {
      var page = side.get("/", query).xml("ListAllMyBucketsResult");
      page.children("Buckets").stream()
          .flatMap(buckets -> buckets.children("Bucket").stream())
          .forEach(bucket -> bucket.childText("Name").ifPresent(names::add));
      var token = page.childText("ContinuationToken").filter(text -> !text.isEmpty());
      if (token.isEmpty()) {
        return names;
      }
      if (!tokens.add(token.get()) || tokens.size() > BUCKET_PAGES_MAX) {
        throw new StartException("the list of buckets of " + side + " does not end");
      }
      query = Map.of("continuation-token", token.get());
    }
  }

  /** With {@code metadata}, MinIO adds tags and locks; other stores ignore it. */
  public static Listing ofSource(Side source, String bucket, boolean versioned) {
    return versioned
        ? of(source, bucket, "ListVersionsResult", Map.of("versions", "", "metadata", "true"))
        : of(source, bucket, "ListBucketResult", Map.of("list-type", "2", "metadata", "true"));
  }

  /** ListObjectVersions or ListObjectsV2, without any store's extensions. */
  public static Listing plain(Side side, String bucket, boolean versions, String prefix) {
    return versions
        ? of(side, bucket, "ListVersionsResult", Map.of("versions", "", "prefix", prefix))
        : of(side, bucket, "ListBucketResult", Map.of("list-type", "2", "prefix", prefix));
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
          var page = page(side, bucket, root, query);
          // MinIO makes an element of each name of metadata, whether XML allows it or not.
          query.remove("metadata");
          for (var keys : SHORTER_PAGES) {
            query.put("max-keys", keys);
            page = page.or(() -> page(side, bucket, root, query));
          }
          return page.orElseThrow(
              () -> new Unreadable(side + " sends a listing that is malformed or too long"));
        },
        reason -> new Unreadable("in " + side + ", " + reason));
  }

  /** Empty if it is malformed or too long. */
  private static Optional<XmlElement> page(
      Side side, String bucket, String root, Map<String, String> query) {
    try {
      return Optional.of(XmlElement.parse(side.get("/" + bucket, query).body(), root));
    } catch (StoreException malformed) {
      return Optional.empty();
    } catch (SideFailure failed) {
      if (failed.remote().code().equals(RemoteFailure.TOO_LONG)) {
        return Optional.empty();
      }
      throw failed;
    }
  }
}
