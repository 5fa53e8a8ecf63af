package coffer.node.cli.importer.object;

import coffer.node.cli.importer.side.Listings;
import coffer.node.cli.importer.side.Side;
import coffer.node.cli.importer.side.SideFailure;
import coffer.node.config.StartException;
import coffer.node.config.remote.Download;
import coffer.node.config.remote.listing.Listing;
import coffer.node.config.remote.listing.State;
import coffer.node.config.remote.listing.Version;
import coffer.store.object.TagSet;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads of the objects of a bucket in the source.
 *
 * @param versioned whether it has or had versioning
 * @param locked whether it has Object Lock
 */
public record SourceBucket(Side side, String name, boolean versioned, boolean locked) {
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
    var download =
        side.once(() -> side.client().download(path(version.key()), query(version.id()), headers));
    var sent = download.headers().getOrDefault("content-length", Long.toString(length));
    if (!isStill(version, download.headers()) || !sent.equals(Long.toString(length))) {
      download.close();
      throw new Overtaken();
    }
    return download;
  }

  /** The headers of a version. A GET, unlike a HEAD, says why it is refused. */
  Map<String, String> headers(Version version) {
    return side.repeated(
        () -> {
          try (var download = version.size() == 0 ? open(version) : open(version, 0, 1)) {
            download.body().skipNBytes(Math.min(1, version.size()));
            return download.headers();
          } catch (IOException failed) {
            throw side.broken(failed);
          }
        });
  }

  /** A version with an id cannot change. */
  private static boolean isStill(Version version, Map<String, String> headers) {
    return !version.isNull()
        || Version.bareEtag(headers.getOrDefault("etag", version.etag())).equals(version.etag());
  }

  /** The tags and the lock of a version that was read with these headers. */
  State state(Version version, Map<String, String> headers) {
    if (version.state().isPresent()) {
      return version.state().get();
    }
    var tags = TagSet.NONE;
    if (!headers.getOrDefault("x-amz-tagging-count", "0").equals("0")) {
      var xml = side.get(path(version.key()), query(version.id(), "tagging")).xml("Tagging");
      tags = xml.child("TagSet").map(set -> TagSet.of(set, TagSet.OF_OBJECT_MAX)).orElse(tags);
    }
    return State.of(tags, headers);
  }

  /**
   * Fails if the credentials may not read tags and locks. Stores then leave them out of their
   * answers without a word.
   */
  void requireReadableState(Version version) {
    for (var subresource :
        locked ? List.of("tagging", "retention", "legal-hold") : List.of("tagging")) {
      try {
        side.get(path(version.key()), query(version.id(), subresource));
      } catch (SideFailure failed) {
        if (failed.status() == 403) {
          throw new StartException(
              "bucket %s: the source's credentials may not read the %s of objects: %s"
                  .formatted(name, subresource, failed.remote().getMessage()));
        }
      }
    }
  }

  /** Whether the source says that it does not have what was imported as this version. */
  boolean lacks(Version imported) {
    if (imported.sourceId().isEmpty()) {
      // A delete marker, whose old id is not stored.
      return !versioned
          || Listings.inSource(side, name, imported.key()).versions().stream()
              .noneMatch(version -> imported.id().endsWith(Positions.tail(version)));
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

  /** Fails unless the source answers, and has the bucket. */
  void requireUp() {
    var query = Map.of("list-type", "2", "max-keys", "1");
    side.once(() -> side.client().send("GET", "/" + name, query));
  }
}
