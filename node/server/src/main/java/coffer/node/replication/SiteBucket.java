package coffer.node.replication;

import coffer.node.client.Answer;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.copy.VersionUpload;
import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Version;
import coffer.store.text.XmlElement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A bucket at a site, and what can be found out about it without storing anything. All calls block.
 */
record SiteBucket(Link link, String name) {
  /** The end of the key of an upload that is only tried. */
  static final String TEST_KEY = ".coffer-test";

  /**
   * What an upload that was aborted has shown.
   *
   * @param created the answer that began it
   * @param encryption the algorithm that the store has named
   */
  record Trial(Answer created, Optional<String> encryption) {}

  /** The key with which an upload is tried. Stores take no parts for a folder. */
  static String trialKey(String key) {
    return key.endsWith("/") ? key + TEST_KEY : key;
  }

  String path(String key) {
    return "/" + name + "/" + key;
  }

  Answer get(Map<String, String> query) {
    return link.client().send("GET", "/" + name, query);
  }

  /** Fails as in an outage, which ends when an operator acts. */
  void requireVersioning() {
    var status =
        Refusal.never(() -> get(Map.of("versioning", "")))
            .xml("VersioningConfiguration")
            .childText("Status");
    if (!status.equals(Optional.of("Enabled"))) {
      throw Refusal.withoutVersioning(name);
    }
  }

  /** Begins an upload, sends a part of one byte, and aborts it. */
  Trial tryUpload(String key, Map<String, String> headers) {
    var created =
        link.client().send("POST", path(key), Map.of("uploads", ""), headers, new byte[0]);
    var id = VersionUpload.uploadId(created);
    try {
      var part =
          link.client()
              .send(
                  "PUT",
                  path(key),
                  Map.of("uploadId", id, "partNumber", "1"),
                  CopyHeaders.ofDocument(new byte[1]),
                  new byte[1]);
      return new Trial(
          created,
          created.header(CopyHeaders.ENCRYPTION).or(() -> part.header(CopyHeaders.ENCRYPTION)));
    } finally {
      VersionUpload.abort(link.client(), path(key), id);
    }
  }

  /** Whether it takes other writes, or at least refuses them properly. */
  boolean isUp(String prefix) {
    try {
      requireVersioning();
      tryUpload(prefix + TEST_KEY, Map.of());
      return true;
    } catch (RuntimeException failure) {
      return Refusal.is(failure);
    }
  }

  /**
   * @param pages reads a page with these parameters, besides those of its kind
   */
  static Receiver.Versions list(
      String prefix, String after, Function<Map<String, String>, XmlElement> pages) {
    var listing =
        new Listing(
            next -> {
              var query = new HashMap<>(Map.of("encoding-type", "url", "prefix", prefix));
              if (!after.isEmpty()) {
                query.put("key-marker", after);
              }
              query.putAll(next);
              return pages.apply(query);
            });
    return key -> {
      while (listing.peek().filter(next -> Version.KEY_ORDER.compare(next, key) < 0).isPresent()) {
        listing.next();
      }
      return listing.peek().filter(key::equals).isPresent()
          ? listing.first(key).versions()
          : List.of();
    };
  }

  XmlElement page(String root, Map<String, String> kind, Map<String, String> parameters) {
    var query = new HashMap<>(kind);
    query.putAll(parameters);
    return get(query).xml(root);
  }
}
