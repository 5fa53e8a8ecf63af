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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The search of one bucket: below every listed key, and in each entry of a folder that the listing
 * does not account for. The drives only suggest versions, since one of them may be out of date: a
 * version counts if the S3 API confirms it.
 */
final class DriveSearch implements DriveFiles.Keys {
  /** What is found is held in memory. */
  private static final int VERSIONS_MAX = 100_000;

  private final HiddenKeySearch search;
  private final Side source;
  private final String bucket;
  private final boolean versioned;
  private final Map<String, Map<String, XlMeta.Entry>> suggested = new HashMap<>();

  /** The suggested keys whose {@code xl.meta} cannot be read on at least one drive. */
  private final Set<String> damaged = new HashSet<>();

  /** The suggested keys that have a file of data on at least one drive. */
  private final Set<String> withData = new HashSet<>();

  private final Set<String> traces = ConcurrentHashMap.newKeySet();

  private int versions;
  private volatile boolean isComplete = true;

  DriveSearch(HiddenKeySearch search, Side source, String bucket, boolean versioned) {
    this.search = search;
    this.source = source;
    this.bucket = bucket;
    this.versioned = versioned;
  }

  HiddenKeys run(DriveFiles files, Listing listing) {
    var globs = new Globs(glob -> submit(glob, () -> files.below(bucket, glob, this)));
    var folders = new ListedFolders(folder -> compare(files, folder));
    for (var key = listing.next(); key.isPresent(); key = listing.next()) {
      globs.add(key.get().key());
      folders.add(key.get().key());
    }
    globs.end();
    folders.end();
    search.workers().await();
    // The pattern that found the data of a key need not match its xl.meta.
    withData.stream()
        .filter(key -> suggested.getOrDefault(key, Map.of()).isEmpty())
        .toList()
        .forEach(key -> submit(key, () -> files.at(bucket, key, this)));
    search.workers().await();
    if (versions >= VERSIONS_MAX || traces.size() >= VERSIONS_MAX) {
      gap("bucket " + bucket, "the search for hidden keys ended after 100,000 versions");
    }
    var found = Collections.synchronizedList(new ArrayList<History>());
    suggested.forEach(
        (key, entries) -> submit(key, () -> history(key, entries.values()).ifPresent(found::add)));
    search.workers().await();
    return new HiddenKeys(List.copyOf(found), traces, isComplete);
  }

  private void compare(DriveFiles files, ListedFolders.Folder folder) {
    if (folder.isTooLarge()) {
      gap(
          bucket + "/" + folder.path(),
          "the folder has more than a million entries, and cannot be searched for keys whose"
              + " metadata is damaged (--skip-hidden-keys does without the search)");
      return;
    }
    submit(folder.path(), folder.entries().size(), () -> searchUnlisted(files, folder));
  }

  private void searchUnlisted(DriveFiles files, ListedFolders.Folder folder) {
    var unlisted = new HashSet<String>();
    files.entries(
        bucket,
        folder.path(),
        entry -> {
          if (!folder.entries().contains(entry) && unlisted.size() < ListedFolders.ENTRIES_MAX) {
            unlisted.add(entry);
          }
        });
    if (unlisted.size() == ListedFolders.ENTRIES_MAX) {
      gap(bucket + "/" + folder.path(), "MinIO does not list a million or more of its entries");
    }
    for (var entry : unlisted) {
      search.limits().begin();
      var path = folder.path() + entry;
      if (!files.atAndBelow(bucket, path, this) && traces.size() < VERSIONS_MAX) {
        trace(path, "MinIO's drives have an empty folder of this name");
      }
    }
  }

  private void submit(String name, Runnable requests) {
    submit(name, 1, requests);
  }

  /**
   * @param keys how many the work holds in memory while it waits
   */
  private void submit(String name, int keys, Runnable requests) {
    search
        .workers()
        .submit(
            keys,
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

  /** MinIO may have left it behind at a deletion, or have lost a small object there. */
  private void trace(String path, String what) {
    traces.add(path);
    search.report().note(bucket + "/" + path, what);
  }

  @Override
  public synchronized void hasData(String key) {
    if (versions < VERSIONS_MAX) {
      withData.add(key);
      if (suggested.putIfAbsent(key, new HashMap<>()) == null) {
        versions++;
      }
    }
  }

  @Override
  public synchronized void described(String key, byte[] file) {
    var entries = XlMeta.versions(file);
    if (versions >= VERSIONS_MAX || entries.filter(List::isEmpty).isPresent()) {
      return;
    }
    int before = suggested.containsKey(key) ? Math.max(1, suggested.get(key).size()) : 0;
    var known = suggested.computeIfAbsent(key, _ -> new HashMap<>());
    if (entries.isEmpty()) {
      damaged.add(key);
    }
    for (var entry : entries.orElse(List.of())) {
      known.merge(
          entry.id(), entry, (one, other) -> one.time().isAfter(other.time()) ? one : other);
    }
    versions += Math.max(1, known.size()) - before;
  }

  private Optional<History> history(String key, Collection<XlMeta.Entry> entries) {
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
    if (!confirmed.isEmpty()) {
      return Optional.of(new History(key, confirmed.reversed(), true));
    }
    if (damaged.contains(key)) {
      gap(
          bucket + "/" + key,
          "MinIO does not list it, and its xl.meta is damaged or has an unknown format");
    } else if (withData.contains(key)) {
      gap(bucket + "/" + key, "MinIO does not list it: its data is there, but its xl.meta is lost");
    } else {
      trace(DriveFiles.pathOf(key), "MinIO does not serve it, but a drive still describes it");
      return Optional.empty();
    }
    traces.add(DriveFiles.pathOf(key));
    return Optional.empty();
  }

  /**
   * Empty if the version does not exist, or is too damaged to be read. A delete marker has none,
   * and SSE-C withholds them.
   */
  private Optional<Map<String, String>> headers(String key, XlMeta.Entry entry) {
    // MinIO reports damage as a failure that may pass, and waiting would take minutes for each key.
    boolean isDamaged = damaged.contains(key);
    try {
      return (isDamaged ? source.withoutRetries() : source)
          .find(
              "HEAD",
              "/" + bucket + "/" + key,
              versioned ? Map.of("versionId", entry.id()) : Map.of())
          .map(Answer::headers);
    } catch (SideFailure failed) {
      if (isDamaged && failed.status() >= 500) {
        return Optional.empty();
      }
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
