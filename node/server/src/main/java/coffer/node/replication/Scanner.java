package coffer.node.replication;

import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Version;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.replication.Omission;
import coffer.store.replication.Progress.Scan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One pass over the versions of a rule, a page at a time. For one thread; blocks. */
final class Scanner {
  private static final int PAGE = 1000;
  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(5);

  /** The versions of a key are compared together, so that they are sent in their order. */
  private static final int VERSIONS_OF_KEY_MAX = 20_000;

  private final Route route;
  private final Sender sender;
  private final Comparison comparison;
  private final Window window;
  private final Optional<Consumer<Omission>> resync;
  private Receiver.@Nullable Versions remote;

  /** The key that was compared last, and its versions at the destination. */
  private Optional<Listing.History> there = Optional.empty();

  /** The last key of which the rule selects a version. */
  private String selected = "";

  /**
   * @param resync hears what the rule leaves out; empty for a search for pending versions
   */
  Scanner(Route route, Sender sender, Window window, Optional<Consumer<Omission>> resync) {
    this.route = route;
    this.sender = sender;
    this.window = window;
    this.resync = resync;
    comparison = new Comparison(route.configuration(), route.own().orElseThrow());
  }

  /**
   * @param save stores how far it has got, and says whether it is still wanted
   */
  void run(Scan from, Function<Scan, Boolean> save) {
    var at = from;
    var after = from.after();
    var afterId = Optional.<String>empty();
    long saved = System.nanoTime();
    var byKey = new LinkedHashMap<String, List<ListedVersion>>();
    while (true) {
      var page = route.source().page(comparison.rule().prefix(), after, afterId, PAGE);
      page.versions()
          .forEach(
              version -> byKey.computeIfAbsent(version.key(), _ -> new ArrayList<>()).add(version));
      at = send(at, byKey, page.next());
      if (at.finished() || System.nanoTime() - saved > SAVE_INTERVAL.toNanos()) {
        if (!save.apply(at) || at.finished()) {
          return;
        }
        saved = System.nanoTime();
      }
      after = page.next().orElseThrow();
      afterId = page.nextVersionId();
    }
  }

  /**
   * @param unfinished the key that may go on in the next page, and stays in the map
   */
  private Scan send(Scan at, Map<String, List<ListedVersion>> byKey, Optional<String> unfinished) {
    var done = at.after();
    long compared = at.compared();
    long sent = at.sent();
    var sending = new ArrayList<CompletableFuture<Void>>();
    for (var keys = byKey.entrySet().iterator(); keys.hasNext(); ) {
      var next = keys.next();
      var key = next.getKey();
      var versions = next.getValue();
      boolean isWhole = !unfinished.equals(Optional.of(key));
      if (!isWhole && versions.size() < VERSIONS_OF_KEY_MAX) {
        break;
      }
      keys.remove();
      // Later versions are counted as they are made.
      resync.ifPresent(
          count ->
              versions.stream()
                  .filter(version -> version.lastModified().toEpochMilli() <= at.id())
                  .forEach(version -> comparison.omissions(version).forEach(count)));
      var here = versions.reversed().stream().filter(comparison::selects).toList();
      var tasks = here.isEmpty() ? List.<Task>of() : tasks(key, here, at.after());
      if (!tasks.isEmpty()) {
        sending.add(window.add(key, () -> sender.run(tasks)));
      }
      done = isWhole ? key : done;
      compared += here.size();
      sent += tasks.stream().filter(task -> task.need() != Task.Need.FOLLOWS).count();
    }
    sending.forEach(Waits::of);
    return new Scan(at.id(), done, compared, sent, unfinished.isEmpty());
  }

  private List<Task> tasks(String key, List<ListedVersion> here, String done) {
    if (resync.isEmpty()) {
      return comparison.pending(here);
    }
    boolean hasLatest = !key.equals(selected);
    selected = key;
    return sender.patiently(
        0,
        () -> {
          var receiver = route.receivers().of(comparison.rule());
          var versions = versionsThere(receiver, key, done);

          if (receiver instanceof CofferReceiver
              && hasLatest
              && Comparison.isOvertaken(here, versions)
              && route
                  .source()
                  .history(key)
                  .limit(PAGE)
                  .noneMatch(own -> own.versionId().equals(versions.getLast().id()))) {
            resync.orElseThrow().accept(Omission.NOT_CURRENT);
          }
          return switch (receiver) {
            case CofferReceiver _, SourceItself _ -> comparison.withCoffer(here, versions);
            case PlainReceiver plain ->
                comparison.withPlainStore(here, hasLatest, versions, plain.requiresEncryption());
          };
        });
  }

  /** After a failure the listing starts again, since it may have lost a part of a key. */
  private List<Version> versionsThere(Receiver receiver, String key, String done) {
    if (there.filter(known -> known.key().equals(key)).isEmpty()) {
      var listing = remote != null ? remote : receiver.list(comparison.rule().prefix(), done);
      remote = null;
      there = Optional.of(new Listing.History(key, listing.of(key), true));
      remote = listing;
    }
    return there.orElseThrow().versions();
  }
}
