package coffer.node.client.listing;

import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.store.text.XmlElement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The keys of a bucket with their versions, read a page at a time. For one thread. */
public final class Listing {
  /** The versions of one key are held in memory. */
  static final int VERSIONS_MAX = 100_000;

  private final Function<Map<String, String>, XmlElement> pages;
  private final Function<String, RuntimeException> malformed;
  private final Deque<Version> read = new ArrayDeque<>();
  private final NavigableMap<String, History> unlisted = new TreeMap<>(Version.KEY_ORDER);
  private Map<String, String> next = Map.of();
  private Map<String, String> landmark = Map.of();
  private Optional<Version> lastRead = Optional.empty();
  private long pagesRead;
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
  public Listing(Function<Map<String, String>, XmlElement> pages) {
    this(pages, StartException::new);
  }

  /**
   * @param malformed makes the failure of a listing that cannot be continued, from its reason
   */
  public Listing(
      Function<Map<String, String>, XmlElement> pages,
      Function<String, RuntimeException> malformed) {
    this.pages = pages;
    this.malformed = malformed;
  }

  /** The versions of the next key, if it is this one. */
  public History first(String key) {
    return peek().filter(key::equals).flatMap(_ -> next()).orElse(History.none(key));
  }

  /** That of a bucket which does not exist yet. */
  public static Listing empty() {
    var listing = new Listing(next -> new XmlElement("", "", List.of()));
    listing.ended = true;
    return listing;
  }

  /** Adds keys that the store may leave out. Where it does list one, its listing counts. */
  public Listing including(Collection<History> keys) {
    keys.forEach(history -> unlisted.put(history.key(), history));
    return this;
  }

  /** The key that {@link #next} will return. */
  public Optional<String> peek() {
    var listed = nextListed();
    return unlisted.isEmpty()
        ? listed
        : listed
            .filter(key -> unlisted.lowerKey(key) == null)
            .or(() -> Optional.of(unlisted.firstKey()));
  }

  private Optional<String> nextListed() {
    while (read.isEmpty() && !ended) {
      var page = parse(pages.apply(next));
      requireProgress(page.next());
      // Some stores begin a page with the entry that its marker names.
      page.versions().stream().dropWhile(this::endedLastPage).forEach(read::add);
      lastRead = page.versions().reversed().stream().findFirst();
      next = page.next();
      ended = next.isEmpty();
    }
    return Optional.ofNullable(read.peek()).map(Version::key);
  }

  private boolean endedLastPage(Version version) {
    return lastRead.filter(version::equals).isPresent();
  }

  /** Brent's method finds a circle of any length, and remembers only one marker. */
  private void requireProgress(Map<String, String> following) {
    if (!following.isEmpty() && (following.equals(next) || following.equals(landmark))) {
      throw malformed.apply("a listing returns the same page again and again");
    }
    if (Long.bitCount(++pagesRead) == 1) {
      landmark = following;
    }
  }

  private ListingPage parse(XmlElement page) {
    try {
      return ListingPage.of(page);
    } catch (StartException unreadable) {
      throw malformed.apply(Reason.of(unreadable));
    }
  }

  public Optional<History> next() {
    return peek().map(this::history);
  }

  private History history(String key) {
    var versions = new ArrayList<Version>(1);
    boolean whole = true;
    while (nextListed().filter(key::equals).isPresent()) {
      var version = read.remove();
      whole &= versions.size() < VERSIONS_MAX;
      if (whole) {
        versions.add(version);
      }
    }
    var added = unlisted.remove(key);
    return added != null && versions.isEmpty()
        ? added
        : new History(key, versions.reversed(), whole);
  }
}
