package coffer.node.backup.replication;

import coffer.node.config.remote.listing.Listing;
import coffer.node.config.remote.listing.Version;
import coffer.store.object.Objects;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.replication.Progress.Scan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One pass over the versions of a rule, a page at a time. For one thread; blocks. */
final class Scanner {
  private static final int PAGE = 1000;
  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(5);

  private final LocalBucket source;
  private final Sender sender;
  private final Comparison comparison;
  private final Window window;
  private final boolean comparesBoth;
  private @Nullable Listing remote;

  /** The key that was compared last, and its versions at the destination. */
  private Optional<Listing.History> there = Optional.empty();

  /** The last key of which the rule selects a version. */
  private String selected = "";

  /**
   * @param comparesBoth whether it is a resync, and not a search for pending versions
   */
  Scanner(
      LocalBucket source,
      Sender sender,
      Comparison comparison,
      Window window,
      boolean comparesBoth) {
    this.source = source;
    this.sender = sender;
    this.comparison = comparison;
    this.window = window;
    this.comparesBoth = comparesBoth;
  }

  /**
   * @param save stores how far it has got, and says whether it is still wanted
   */
  void run(Scan from, Function<Scan, Boolean> save) {
    var at = from;
    var after = from.after();
    var afterId = Optional.<String>empty();
    long saved = System.nanoTime();
    while (true) {
      var page = source.page(comparison.rule().prefix(), after, afterId, PAGE);
      at = send(at, page);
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

  private Scan send(Scan at, Objects.VersionListing page) {
    var byKey = new LinkedHashMap<String, List<ListedVersion>>();
    var done = at.after();
    long compared = 0;
    for (var version : page.versions()) {
      // The page's last key may go on in the next.
      done = version.key().equals(page.next().orElse("")) ? done : version.key();
      if (comparison.selects(version)) {
        byKey.computeIfAbsent(version.key(), key -> new ArrayList<>()).add(version);
        compared++;
      }
    }
    var sending = new ArrayList<CompletableFuture<Void>>();
    byKey.forEach(
        (key, versions) -> {
          for (var task : tasks(key, versions.reversed(), at.after())) {
            sending.add(window.add(key, () -> sender.run(task)));
          }
        });
    sending.forEach(Waits::of);
    return new Scan(
        at.id(), done, at.compared() + compared, at.sent() + sending.size(), page.next().isEmpty());
  }

  private List<Task> tasks(String key, List<ListedVersion> here, String done) {
    if (!comparesBoth) {
      return comparison.pending(here);
    }
    boolean hasLatest = !key.equals(selected);
    selected = key;
    return sender.patiently(
        0,
        () -> {
          var receiver = sender.receiver(comparison.rule().destination());
          var versions = versionsThere(receiver, key, done);
          return switch (receiver) {
            case CofferReceiver _, SourceItself _ -> comparison.withCoffer(here, versions);
            case PlainReceiver _ -> comparison.withPlainStore(here, hasLatest, versions);
          };
        });
  }

  /** After a failure the listing starts again, since it may have lost a part of a key. */
  private List<Version> versionsThere(Receiver receiver, String key, String done) {
    if (there.filter(known -> known.key().equals(key)).isEmpty()) {
      var listing = remote != null ? remote : receiver.list(comparison.rule().prefix(), done);
      remote = null;
      while (listing.peek().filter(next -> Version.KEY_ORDER.compare(next, key) < 0).isPresent()) {
        listing.next();
      }
      boolean found = listing.peek().filter(key::equals).isPresent();
      there = found ? listing.next() : Optional.of(Listing.History.none(key));
      remote = listing;
    }
    return there.orElseThrow().versions();
  }
}
