package coffer.node.importer.hidden;

import coffer.node.client.Answer;
import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Listing.History;
import coffer.node.client.listing.Version;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The search below every listed key of one bucket. The drives only suggest versions, since one of
 * them may be out of date: a version counts if the S3 API confirms it.
 */
final class DriveSearch {
  /** What is found is held in memory. */
  private static final int VERSIONS_MAX = 100_000;

  private final HiddenKeySearch search;
  private final Side source;
  private final String bucket;
  private final boolean versioned;
  private final Map<String, Map<String, XlMeta.Entry>> suggested = new HashMap<>();
  private int versions;
  private volatile boolean isComplete = true;

  DriveSearch(HiddenKeySearch search, Side source, String bucket, boolean versioned) {
    this.search = search;
    this.source = source;
    this.bucket = bucket;
    this.versioned = versioned;
  }

  HiddenKeys run(DriveFiles files, Listing listing) {
    var globs = new Globs(glob -> submit(glob, () -> files.below(bucket, glob, this::suggest)));
    for (var key = listing.next(); key.isPresent(); key = listing.next()) {
      globs.add(key.get().key());
    }
    globs.end();
    search.workers().await();
    if (versions >= VERSIONS_MAX) {
      gap("bucket " + bucket, "the search for hidden keys ended after 100,000 versions");
    }
    var found = Collections.synchronizedList(new ArrayList<History>());
    suggested.forEach(
        (key, entries) -> submit(key, () -> history(key, entries.values()).ifPresent(found::add)));
    search.workers().await();
    return new HiddenKeys(List.copyOf(found), isComplete);
  }

  private void submit(String name, Runnable requests) {
    search
        .workers()
        .submit(
            1,
            () -> {
              search.limits().begin();
              try {
                requests.run();
              } catch (SideFailure failed) {
                // Fails if it is the whole source that is down.
                source.get("/" + bucket, Listings.ONE_KEY);
                gap(bucket + "/" + name, "in the search for hidden keys, " + failed.getMessage());
              }
            });
  }

  private synchronized void suggest(String key, byte[] file) {
    var entries = XlMeta.versions(file);
    if (versions >= VERSIONS_MAX || entries.filter(List::isEmpty).isPresent()) {
      return;
    }
    int before = suggested.containsKey(key) ? Math.max(1, suggested.get(key).size()) : 0;
    var known = suggested.computeIfAbsent(key, _ -> new HashMap<>());
    for (var entry : entries.orElse(List.of())) {
      known.merge(
          entry.id(), entry, (one, other) -> one.time().isAfter(other.time()) ? one : other);
    }
    versions += Math.max(1, known.size()) - before;
  }

  private Optional<History> history(String key, Collection<XlMeta.Entry> entries) {
    if (entries.isEmpty()) {
      gap(bucket + "/" + key, "MinIO hides it from listings, and stores it in an unknown format");
    }
    var confirmed = new ArrayList<Version>();
    for (var entry :
        entries.stream().sorted(Comparator.comparing(XlMeta.Entry::time).reversed()).toList()) {
      headers(key, entry)
          .ifPresent(
              headers ->
                  confirmed.add(
                      new Version(
                          key,
                          entry.id(),
                          entry.isMarker(),
                          confirmed.isEmpty(),
                          entry.time().truncatedTo(ChronoUnit.MILLIS),
                          Version.bareEtag(headers.getOrDefault("etag", "")),
                          Long.parseLong(headers.getOrDefault("content-length", "0")),
                          Optional.empty(),
                          Optional.empty(),
                          Optional.empty())));
    }
    return confirmed.isEmpty()
        ? Optional.empty()
        : Optional.of(new History(key, confirmed.reversed(), true));
  }

  /** Empty if the version does not exist. A delete marker has none, and SSE-C withholds them. */
  private Optional<Map<String, String>> headers(String key, XlMeta.Entry entry) {
    try {
      return source
          .find(
              "HEAD",
              "/" + bucket + "/" + key,
              versioned ? Map.of("versionId", entry.id()) : Map.of())
          .map(Answer::headers);
    } catch (SideFailure failed) {
      if (failed.status() != (entry.isMarker() ? 405 : 400)) {
        throw failed;
      }
      return Optional.of(Map.of());
    }
  }

  private void gap(String subject, String reason) {
    isComplete = false;
    search.gaps().accept(subject, reason);
  }
}
