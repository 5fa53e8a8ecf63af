package coffer.node.peer.partition;

import coffer.node.peer.placement.PieceId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The time after which a blob counts as new, by the date in its id. The pieces of a new blob arrive
 * before its row, so on a busy cluster the digests of a list and a catalogue hardly ever agree.
 * Without the new blobs they do, and those are few enough to be compared one by one.
 *
 * <p>A wrong clock costs time and nothing else, because each blob is on the same side of the
 * horizon for everybody.
 */
public record Horizon(long millis) {
  /** A partition with more new blobs than this is read page by page. */
  public static final int NEWEST_MAX = 1024;

  /** Longer than most uploads take. */
  private static final Duration RECENT = Duration.ofMinutes(1);

  private static final int PAGE = 32;

  /** An id begins with a byte for its kind, and six for its date. */
  private static final int DATE_FROM = 2;

  private static final int DATE_TO = 14;
  private static final long DATE_MAX = (1L << 48) - 1;

  public Horizon {
    if (millis < 0 || millis > DATE_MAX) {
      throw new IllegalArgumentException("no blob has the date " + millis);
    }
  }

  /** The horizon for a comparison at this time. */
  public static Horizon before(Instant now) {
    return new Horizon(Math.max(0, now.minus(RECENT).toEpochMilli()));
  }

  /** Whether a blob, or the blob of a piece, is dated after the horizon. */
  public boolean isNew(String id) {
    return HexFormat.fromHexDigitsToLong(id, DATE_FROM, DATE_TO) > millis;
  }

  /**
   * The new entries of a partition, or empty if they are too many. Ids are sorted by kind and then
   * by date, so it skips the old entries of each kind.
   *
   * @param pages gives at most so many entries after an id, and fewer only at the end
   */
  public <T> Optional<List<T>> newest(
      BiFunction<Optional<String>, Integer, List<T>> pages, Function<T, String> id) {
    var found = new ArrayList<T>();
    var after = Optional.<String>empty();
    while (true) {
      var page = pages.apply(after, PAGE);
      page.stream().filter(entry -> isNew(id.apply(entry))).forEach(found::add);
      if (found.size() > NEWEST_MAX) {
        return Optional.empty();
      }
      if (page.size() < PAGE) {
        return Optional.of(found);
      }
      var last = id.apply(page.getLast());
      after = Optional.of(Collections.max(List.of(last, lastOldOfItsKind(last))));
    }
  }

  private String lastOldOfItsKind(String id) {
    return id.substring(0, DATE_FROM)
        + HexFormat.of().toHexDigits(millis, DATE_TO - DATE_FROM)
        + "f".repeat(PieceId.BLOB_DIGITS - DATE_TO);
  }
}
