package coffer.node.index.row;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The {@link Bucket#outline outlines} of all buckets of a group, by account and name, as of the
 * applied rows. With them a listing reads no row, however long the rows are. Thread-safe.
 */
public final class BucketOutlines {
  /** To decrypt and decode a shorter row takes about as long as a request. */
  private static final int LONG_LENGTH_MIN = 32 * 1024;

  @GuardedBy("this")
  private final NavigableMap<String, Bucket> all = new TreeMap<>();

  @GuardedBy("this")
  private final Map<String, NavigableMap<String, Bucket>> byAccount = new HashMap<>();

  /** The buckets whose rows are damaged or not authenticated, and so may be of any account. */
  @GuardedBy("this")
  private final TreeSet<String> unknown = new TreeSet<>();

  /** Every write asks for it, so it is read without the lock. */
  private final Set<String> withLongRows = ConcurrentHashMap.newKeySet();

  /** Whether a listing for an account, or for {@link Buckets#ANY_ACCOUNT}, is about an owner. */
  public static boolean selects(String account, String owner) {
    return account.equals(Buckets.ANY_ACCOUNT) || account.equals(owner);
  }

  /**
   * Notes the present row of a bucket.
   *
   * @param bucket empty if the row cannot be trusted, which leaves it to each listing to read it
   */
  public synchronized void put(String name, Optional<Bucket> bucket) {
    remove(name);
    if (bucket.isEmpty()) {
      unknown.add(name);
      return;
    }
    if (bucket.get().documentLength() >= LONG_LENGTH_MIN) {
      withLongRows.add(name);
    }
    var outline = bucket.get().outline();
    all.put(name, outline);
    byAccount.computeIfAbsent(outline.account(), _ -> new TreeMap<>()).put(name, outline);
  }

  public synchronized void remove(String name) {
    unknown.remove(name);
    withLongRows.remove(name);
    var before = all.remove(name);
    if (before != null) {
      byAccount.computeIfPresent(
          before.account(),
          (_, own) -> {
            own.remove(name);
            return own.isEmpty() ? null : own;
          });
    }
  }

  /** Whether it can take milliseconds to read the row of a bucket. */
  public boolean hasLongRow(String name) {
    return withLongRows.contains(name);
  }

  /** The number of the buckets of all accounts. */
  public synchronized int count() {
    return all.size();
  }

  /** The number of an account's buckets. */
  public synchronized int count(String account) {
    var own = byAccount.get(account);
    return own == null ? 0 : own.size();
  }

  public synchronized int countOfLargestAccount() {
    return byAccount.values().stream().mapToInt(Map::size).max().orElse(0);
  }

  /**
   * The first outlines after a name.
   *
   * @param read reads the row of a bucket that is not known; its failures reach the caller
   */
  public List<Bucket> page(
      String account, String after, int limit, Function<String, Optional<Bucket>> read) {
    var found = new ArrayList<Bucket>();
    List<String> unread;
    synchronized (this) {
      var own =
          account.equals(Buckets.ANY_ACCOUNT)
              ? all
              : byAccount.getOrDefault(account, new TreeMap<>());
      for (var outline : own.tailMap(after, false).values()) {
        if (found.size() == limit) {
          break;
        }
        found.add(outline);
      }
      unread = List.copyOf(unknown.tailSet(after, false));
    }
    var others =
        unread.stream()
            .takeWhile(
                name ->
                    found.size() < limit
                        || (limit > 0 && name.compareTo(found.getLast().name()) < 0))
            .flatMap(name -> read.apply(name).stream())
            .filter(bucket -> selects(account, bucket.account()))
            .map(Bucket::outline)
            .limit(limit);
    return Stream.concat(found.stream(), others)
        .sorted(Comparator.comparing(Bucket::name))
        .limit(limit)
        .toList();
  }
}
