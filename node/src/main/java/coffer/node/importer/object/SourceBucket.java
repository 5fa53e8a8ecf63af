package coffer.node.importer.object;

import coffer.node.client.Download;
import coffer.node.client.listing.Listing;
import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.node.config.StartException;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.store.lock.ObjectLock;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import java.io.EOFException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads of the objects of a bucket in the source.
 *
 * @param versioned whether it has or had versioning
 * @param locked whether it has Object Lock
 */
public record SourceBucket(
    Side side,
    String name,
    boolean versioned,
    boolean locked,
    boolean isMinio,
    Ownership ownership) {
  /** An object that is no longer what the listing showed. */
  static final class Overtaken extends RuntimeException {
    Overtaken() {
      super(null, null, false, false);
    }
  }

  public Listing listing() {
    return Listings.ofSource(side, name, versioned);
  }

  String path(String key) {
    return "/" + name + "/" + key;
  }

  private Map<String, String> query(String id, String... subresources) {
    var query = new HashMap<String, String>();
    if (versioned) {
      query.put("versionId", id);
    }
    Stream.of(subresources).forEach(subresource -> query.put(subresource, ""));
    return query;
  }

  /** One attempt to read all of a version. */
  Download open(Version version) {
    return open(version, Map.of("x-amz-checksum-mode", "ENABLED"), version.size());
  }

  /** One attempt to read a range. */
  Download open(Version version, long from, long length) {
    return open(version, Map.of("range", "bytes=" + from + "-" + (from + length - 1)), length);
  }

  private Download open(Version version, Map<String, String> headers, long length) {
    var download = asStored(version, headers, length);
    boolean isWrongRange = length < version.size() && download.status() != 206;
    if (isWrongRange || lengthOf(download).filter(sent -> !sent.equals("" + length)).isPresent()) {
      download.close();
      throw new VersionCopy.Unfit(
          isWrongRange
              ? "the source ignores the range of a read"
              : "the source sends another size than it lists");
    }
    return download;
  }

  /**
   * Some stores decompress a gzip object unless the client accepts gzip, and some proxies compress
   * any object if it does. The listed length tells which answer has the stored bytes.
   */
  private Download asStored(Version version, Map<String, String> headers, long length) {
    var withGzip = new HashMap<>(headers);
    withGzip.put("accept-encoding", "gzip");
    boolean mayBeGzip = false;
    for (var asked : List.of(headers, withGzip)) {
      var download = download(version, asked);
      if (lengthOf(download).equals(Optional.of("" + length))) {
        return download;
      }
      mayBeGzip =
          lengthOf(download).isEmpty() && download.headers().containsKey("content-encoding");
      download.close();
    }
    return download(
        version, mayBeGzip && !sendsExactly(version, headers, length) ? withGzip : headers);
  }

  private boolean sendsExactly(Version version, Map<String, String> headers, long length) {
    try (var download = download(version, headers)) {
      download.body().skipNBytes(length);
      return download.body().read() < 0;
    } catch (EOFException shorter) {
      return false;
    } catch (IOException failed) {
      throw side.broken(failed);
    }
  }

  private static Optional<String> lengthOf(Download download) {
    return Optional.ofNullable(download.headers().get("content-length"));
  }

  private Download download(Version version, Map<String, String> headers) {
    var download =
        side.once(() -> side.client().download(path(version.key()), query(version.id()), headers));
    if (!isStill(version, download.headers())) {
      download.close();
      throw new Overtaken();
    }
    return download;
  }

  /** The headers of a version. A GET, unlike a HEAD, says why it is refused. */
  Map<String, String> headers(Version version) {
    return side.repeated(
        () -> {
          try (var download =
              version.size() == 0
                  ? open(version)
                  : asStored(version, Map.of("range", "bytes=0-0"), 1)) {
            download.body().skipNBytes(Math.min(1, version.size()));
            return download.headers();
          } catch (IOException failed) {
            throw side.broken(failed);
          }
        });
  }

  /** A version with an id cannot change. A weak ETag is that of a body that was recoded. */
  private static boolean isStill(Version version, Map<String, String> headers) {
    var etag = Version.bareEtag(headers.getOrDefault("etag", version.etag()));
    return !version.isNull() || etag.equals(version.etag()) || etag.equals("W/" + version.etag());
  }

  /**
   * The tags and the lock of a version that was read with these headers.
   *
   * @param asks whether to ask for the tags even if neither the listing nor the headers show any
   */
  State state(Version version, Map<String, String> headers, boolean asks) {
    var count = Optional.ofNullable(headers.get("x-amz-tagging-count"));
    var listed =
        version
            .state()
            .filter(
                state -> count.isEmpty() || count.get().equals("" + state.tags().tags().size()));
    if (listed.isPresent() && !asks) {
      return listed.get();
    }
    if (locked && !headers.containsKey(ObjectLock.MODE)) {
      requireReadable(version, "retention");
    }
    if (locked && !headers.containsKey(ObjectLock.LEGAL_HOLD)) {
      requireReadable(version, "legal-hold");
    }
    boolean hasTags = !count.orElse("0").equals("0");
    try {
      return State.of(hasTags || asks ? tags(version) : TagSet.NONE, headers);
    } catch (SideFailure failed) {
      if (hasTags || !failed.isUnsupported() && !failed.remote().code().equals("NoSuchTagSet")) {
        throw failed;
      }
      return State.of(TagSet.NONE, headers);
    }
  }

  /** A header of a lock is also missing if the credentials may not read it for this key. */
  private void requireReadable(Version version, String subresource) {
    try {
      side.get(path(version.key()), query(version.id(), subresource));
    } catch (SideFailure failed) {
      if (failed.isGeneral() || failed.remote().isPassing()) {
        throw failed;
      }
      if (failed.status() == 403) {
        throw new VersionCopy.Unfit("the source's credentials may not read its " + subresource);
      }
    }
  }

  private TagSet tags(Version version) {
    var answer = side.get(path(version.key()), query(version.id(), "tagging"));
    return XmlElement.parse(answer.body(), "Tagging")
        .child("TagSet")
        .map(set -> TagSet.of(set, TagSet.OF_OBJECT_MAX))
        .orElse(TagSet.NONE);
  }

  /**
   * Fails if the credentials may not read tags and locks. Stores then leave them out of their
   * answers without a word.
   *
   * @return false if this version tells nothing, because they may not read it at all
   */
  boolean requireReadableState(Version version) {
    for (var subresource :
        locked ? List.of("tagging", "retention", "legal-hold") : List.of("tagging")) {
      try {
        side.get(path(version.key()), query(version.id(), subresource));
      } catch (SideFailure failed) {
        if (failed.status() == 403) {
          if (isDenied(version)) {
            return false;
          }
          throw new StartException(
              "bucket %s: the source's credentials may not read the %s of objects: %s"
                  .formatted(name, subresource, failed.remote().getMessage()));
        }
      }
    }
    return true;
  }

  private boolean isDenied(Version version) {
    try {
      side.send("HEAD", path(version.key()), query(version.id()));
      return false;
    } catch (SideFailure failed) {
      return failed.status() == 403;
    }
  }

  /** Whether the source says that it does not have what was imported as this version. */
  boolean lacks(Version imported) {
    if (imported.sourceId().isEmpty()) {
      // A delete marker, whose old id is not stored.
      if (!versioned) {
        return true;
      }
      return versionsOf(imported.key()).stream()
          .map(Positions::identityInSource)
          .noneMatch(Positions.identityInTarget(imported)::equals);
    }
    try {
      var query = query(imported.sourceId().get());
      side.send("HEAD", path(imported.key()), query);
      return !versioned && !imported.isNull();
    } catch (SideFailure failed) {
      // An answer to HEAD does not say whether it is the bucket that is missing.
      requireUp();
      if (failed.status() != 404) {
        throw failed;
      }
      return true;
    }
  }

  boolean stillLists(Version version) {
    return versionsOf(version.key()).stream()
        .anyMatch(now -> now.id().equals(version.id()) && now.looksLike(version));
  }

  private List<Version> versionsOf(String key) {
    return Listings.plain(side, name, versioned, key).first(key).versions();
  }

  /** Fails unless the source answers, and has the bucket. */
  void requireUp() {
    side.once(() -> side.client().send("GET", "/" + name, Listings.ONE_KEY));
  }
}
