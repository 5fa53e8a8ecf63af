package coffer.node.client.listing;

import coffer.node.config.StartException;
import coffer.store.StoreException;
import coffer.store.object.ImportSource;
import coffer.store.object.TagSet;
import coffer.store.text.PercentCoding;
import coffer.store.text.XmlElement;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A page of ListObjectVersions, ListImportedVersions or ListObjectsV2.
 *
 * @param versions by key, and the newest of a key first
 * @param next the parameters that ask for the next page; empty after the last
 */
record ListingPage(List<Version> versions, Map<String, String> next) {
  private static final Set<String> ENTRIES = Set.of("Contents", "DeleteMarker", "Version");

  /** MinIO appends this and the state of its listing to the key in a marker. */
  private static final String MINIOS_STATE = "[minio_cache:";

  private static final Comparator<Version> BY_KEY =
      Comparator.comparing(Version::key, Version.KEY_ORDER);

  /**
   * @throws StartException if the page is malformed, or is truncated and says not where to go on
   */
  static ListingPage of(XmlElement page) {
    boolean encoded = page.childText("EncodingType").filter("url"::equals).isPresent();
    var versions = new ArrayList<Version>();
    boolean sorted = true;
    for (var entry : page.children()) {
      if (ENTRIES.contains(entry.name())) {
        var version = version(entry, encoded, showsTags(page, entry));
        sorted &= versions.isEmpty() || follows(version, versions.getLast());
        versions.add(version);
      }
    }
    var lastSent = versions.reversed().stream().findFirst();
    if (!sorted) {
      // Some stores list all versions of a page first, and then its delete markers.
      versions.sort(
          BY_KEY.thenComparing(
              Comparator.comparing(Version::isLatest).thenComparing(Version::time).reversed()));
    }
    var ends = Stream.concat(versions.reversed().stream().limit(1), lastSent.stream()).toList();
    return new ListingPage(versions, next(page, encoded, ends));
  }

  private static boolean follows(Version version, Version before) {
    int order = BY_KEY.compare(before, version);
    return order < 0 || order == 0 && !version.isLatest();
  }

  /**
   * A marker that lies beyond its page would skip keys, so the store's counts only if it names the
   * page's last key. Older releases of Ceph encode the keys, but not the marker.
   *
   * @param ends the last entry in S3's order, and the last in the store's; empty for an empty page
   */
  private static Map<String, String> next(XmlElement page, boolean encoded, List<Version> ends) {
    if (!required(page, "IsTruncated").equalsIgnoreCase("true")) {
      return Map.of();
    }
    if (page.name().equals("ListBucketResult")) {
      return Map.of("continuation-token", required(page, "NextContinuationToken"));
    }
    var raw = required(page, "NextKeyMarker");
    var key = encoded ? PercentCoding.decode(raw, true).orElse(raw) : raw;
    var id = page.childText("NextVersionIdMarker").filter(text -> !text.isEmpty());
    if (ends.isEmpty()) {
      if (!key.equals(raw) && !key.contains(MINIOS_STATE)) {
        throw malformed("no entries, and a marker that may or may not be encoded");
      }
      return after(key, id);
    }
    for (var last : ends) {
      if (key.startsWith(last.key() + MINIOS_STATE)) {
        return after(key, id);
      }
      if (last.key().equals(key) || last.key().equals(raw)) {
        // Without an id, the next page would begin after all versions of the key.
        return after(last.key(), id.or(() -> Optional.of(last.id())));
      }
    }
    return after(ends.getFirst().key(), Optional.of(ends.getFirst().id()));
  }

  private static Map<String, String> after(String key, Optional<String> versionId) {
    return versionId
        .map(id -> Map.of("key-marker", key, "version-id-marker", id))
        .orElse(Map.of("key-marker", key));
  }

  /**
   * An entry without tags may have some: MinIO listed metadata long before it listed tags. Its
   * element {@code Internal} is younger than both.
   */
  private static boolean showsTags(XmlElement page, XmlElement entry) {
    return page.name().equals("ListImportedVersionsResult")
        || entry.child("UserTags").isPresent()
        || entry.child("Internal").isPresent();
  }

  private static Version version(XmlElement entry, boolean encoded, boolean showsTags) {
    boolean originalTags = entry.childText("HasOriginalTags").filter("true"::equals).isPresent();
    boolean marker = entry.name().equals("DeleteMarker");
    var metadata = entry.child("UserMetadata").map(ListingPage::metadata);
    try {
      return new Version(
          decoded(required(entry, "Key"), encoded),
          entry.childText("VersionId").filter(id -> !id.isEmpty()).orElse(Version.NULL),
          marker,
          entry.childText("IsLatest").map(Boolean::parseBoolean).orElse(true),
          OffsetDateTime.parse(
                  entry.childText("ExactTime").orElseGet(() -> required(entry, "LastModified")))
              .toInstant()
              .truncatedTo(ChronoUnit.MILLIS),
          marker ? "" : Version.bareEtag(entry.childText("ETag").orElse("")),
          marker ? 0 : Long.parseLong(required(entry, "Size")),
          metadata.filter(_ -> showsTags).flatMap(headers -> state(entry, headers)),
          metadata,
          entry.childText("SourceVersionId"),
          entry.childText("Source").map(name -> new ImportSource(name, originalTags)));
    } catch (DateTimeException | NumberFormatException unreadable) {
      throw malformed("a time or a size that is unreadable");
    }
  }

  private static Map<String, String> metadata(XmlElement listed) {
    var headers = new HashMap<String, String>();
    listed.children().forEach(one -> headers.put(one.name().toLowerCase(Locale.ROOT), one.text()));
    return headers;
  }

  /** Empty if it is unreadable: the copy asks again, and reports the version. */
  private static Optional<State> state(XmlElement entry, Map<String, String> headers) {
    try {
      var tags = entry.childText("UserTags").map(TagSet::ofHeader).orElse(TagSet.NONE);
      return Optional.of(State.of(tags, headers));
    } catch (StoreException unreadable) {
      return Optional.empty();
    }
  }

  private static String decoded(String key, boolean encoded) {
    return encoded
        ? PercentCoding.decode(key, true).orElseThrow(() -> malformed("a key that is not UTF-8"))
        : key;
  }

  private static String required(XmlElement element, String name) {
    return element
        .childText(name)
        .filter(text -> !text.isEmpty())
        .orElseThrow(() -> malformed("no " + name));
  }

  private static StartException malformed(String what) {
    return new StartException("a page of the listing has " + what);
  }
}
