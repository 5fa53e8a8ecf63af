package coffer.node.importer.verify;

import coffer.node.client.Answer;
import coffer.node.client.Download;
import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Listing.History;
import coffer.node.client.listing.Version;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.store.StoreException;
import coffer.store.lock.ObjectLock;
import coffer.store.text.XmlElement;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bucket of either side, as any S3 client sees it. Calls block, and fail with {@link
 * SideFailure}.
 */
public final class PlainBucket {
  private final Side side;
  private final String name;
  private final boolean versioned;
  private final boolean locked;
  private final boolean listsVersions;

  private PlainBucket(Side side, String name) {
    this.side = side;
    this.name = name;
    versioned = hasSetting("versioning", "VersioningConfiguration", "Status");
    locked = hasSetting("object-lock", "ObjectLockConfiguration", "ObjectLockEnabled");
    listsVersions = versioned || answersVersions();
  }

  public static PlainBucket open(Side side, String name) {
    return new PlainBucket(side, name);
  }

  private boolean hasSetting(String subresource, String root, String element) {
    return document("/" + name, Map.of(subresource, ""), root)
        .flatMap(xml -> xml.childText(element))
        .filter(text -> !text.isEmpty())
        .isPresent();
  }

  /**
   * A bucket that says it has no versioning is still asked for versions, if the store allows it.
   */
  private boolean answersVersions() {
    try {
      return document(
              "/" + name,
              Map.of("versions", "", "max-keys", "1", "encoding-type", "url"),
              "ListVersionsResult")
          .isPresent();
    } catch (SideFailure failed) {
      if (failed.status() != 403) {
        throw failed;
      }
      return false;
    }
  }

  public String name() {
    return name;
  }

  Side side() {
    return side;
  }

  boolean isVersioned() {
    return versioned;
  }

  public Listing listing() {
    return Listings.plain(side, name, listsVersions, "");
  }

  History history(String key) {
    try {
      return Listings.plain(side, name, listsVersions, key).first(key);
    } catch (SideFailure failed) {
      // MinIO refuses a prefix that none of its keys can have.
      if (failed.status() != 400 || failed.isGeneral()) {
        throw failed;
      }
      return History.none(key);
    }
  }

  /** The answer to a HEAD without a version id; empty for 404. */
  Optional<Answer> current(String key) {
    return side.find("HEAD", path(key), Map.of());
  }

  /** One attempt. */
  Download get(String key, String id, Map<String, String> headers) {
    return side.once(() -> side.client().download(path(key), query(id), headers));
  }

  /** Empty if the store does not tell. */
  Optional<Map<String, String>> tags(String key, String id) {
    return document(path(key), query(id, "tagging"), "Tagging")
        .map(
            xml ->
                xml.children("TagSet").stream()
                    .flatMap(set -> set.children("Tag").stream())
                    .collect(
                        Collectors.toMap(
                            tag -> text(tag, "Key"),
                            tag -> text(tag, "Value"),
                            (one, other) -> one + "," + other)));
  }

  /** The mode and the date, or {@code none}, also if it has expired. */
  String retention(String key, String id, Map<String, String> headers) {
    var xml =
        locked
            ? document(path(key), query(id, "retention"), "Retention")
            : Optional.<XmlElement>empty();
    var mode = xml.map(one -> text(one, "Mode")).orElse(headers.getOrDefault(ObjectLock.MODE, ""));
    var until =
        xml.map(one -> text(one, "RetainUntilDate"))
            .orElse(headers.getOrDefault(ObjectLock.RETAIN_UNTIL, ""));
    return mode.isEmpty() || hasPassed(until)
        ? "none"
        : mode.toUpperCase(Locale.ROOT) + " until " + date(until);
  }

  boolean isHeld(String key, String id, Map<String, String> headers) {
    var xml =
        locked
            ? document(path(key), query(id, "legal-hold"), "LegalHold")
            : Optional.<XmlElement>empty();
    return xml.map(one -> text(one, "Status"))
        .orElse(headers.getOrDefault(ObjectLock.LEGAL_HOLD, ""))
        .equalsIgnoreCase(ObjectLock.ON);
  }

  /** Empty if there is none, or the store does not know the subresource. A denial fails. */
  private Optional<XmlElement> document(String path, Map<String, String> query, String root) {
    try {
      return Optional.of(XmlElement.parse(side.get(path, query).body(), root));
    } catch (StoreException other) {
      return Optional.empty();
    } catch (SideFailure failed) {
      if (failed.isAbsence()
          || failed.isUnsupported()
          || failed.status() == 400 && !failed.isGeneral()) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  private String path(String key) {
    return "/" + name + "/" + key;
  }

  private Map<String, String> query(String id, String... subresources) {
    var query = new HashMap<String, String>();
    if (versioned || !id.equals(Version.NULL)) {
      query.put("versionId", id);
    }
    Stream.of(subresources).forEach(subresource -> query.put(subresource, ""));
    return query;
  }

  private static String text(XmlElement parent, String child) {
    return parent.childText(child).orElse("");
  }

  private static boolean hasPassed(String date) {
    try {
      return OffsetDateTime.parse(date).toInstant().isBefore(Instant.now());
    } catch (DateTimeException unreadable) {
      return false;
    }
  }

  private static String date(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant().truncatedTo(ChronoUnit.MILLIS).toString();
    } catch (DateTimeException unreadable) {
      return text;
    }
  }
}
