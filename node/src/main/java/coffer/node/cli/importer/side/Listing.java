package coffer.node.cli.importer.side;

import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The keys of a bucket with their versions, read a page at a time. For one thread. */
public final class Listing {
  /** The versions of one key are held in memory. */
  static final int VERSIONS_MAX = 100_000;

  private final Function<Map<String, String>, XmlElement> pages;
  private final Deque<Version> read = new ArrayDeque<>();
  private Map<String, String> next = Map.of();
  private boolean ended;

  /**
   * A key with its versions.
   *
   * @param versions oldest first
   * @param isWhole false if the key has too many versions; then only the newest are here
   */
  public record History(String key, List<Version> versions, boolean isWhole) {
    public static History none(String key) {
      return new History(key, List.of(), true);
    }
  }

  /**
   * @param pages the page for the parameters that continue a listing
   */
  Listing(Function<Map<String, String>, XmlElement> pages) {
    this.pages = pages;
  }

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

  private History first(String key) {
    return next().filter(first -> first.key().equals(key)).orElse(History.none(key));
  }

  /** That of a bucket which does not exist yet. */
  public static Listing empty() {
    var listing = new Listing(next -> new XmlElement("", "", List.of()));
    listing.ended = true;
    return listing;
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

  /** The key that {@link #next} will return. */
  public Optional<String> peek() {
    while (read.isEmpty() && !ended) {
      var page = ListingPage.of(pages.apply(next));
      if (!next.isEmpty() && page.next().equals(next)) {
        throw new StartException("a listing returns the same page again and again");
      }
      read.addAll(page.versions());
      next = page.next();
      ended = next.isEmpty();
    }
    return Optional.ofNullable(read.peek()).map(Version::key);
  }

  public Optional<History> next() {
    return peek().map(this::history);
  }

  private History history(String key) {
    var versions = new ArrayList<Version>(1);
    boolean whole = true;
    while (peek().filter(key::equals).isPresent()) {
      var version = read.remove();
      whole &= versions.size() < VERSIONS_MAX;
      if (whole) {
        versions.add(version);
      }
    }
    return new History(key, versions.reversed(), whole);
  }
}
