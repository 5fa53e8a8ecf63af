package coffer.node.storage.repair;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The count of pieces that a node lacks. Each counts once, however often it is tried; beyond {@link
 * #NAMED_MAX} they are only counted, anew in each comparison. Safe for use by several threads.
 */
final class Shortfall {
  static final int NAMED_MAX = 10_000;

  private final Map<String, Lack> named = new HashMap<>();
  private long namedLost;
  private int round;

  /** Failed copies beyond the named ones, in the running comparison and in the one before. */
  private Failures failing = Failures.NONE;

  private Failures failed = Failures.NONE;

  /** Blobs that the running comparison has yet to copy; an estimate until it has seen them all. */
  private long ahead;

  /** Pieces that wait for a node or a drive; neither named nor ahead. */
  private long waiting;

  private long sized;
  private double sizedBytes;
  private long healed;
  private long healedBytes;
  private long healedBefore;
  private long healedBytesBefore;

  /**
   * @param round the last comparison during which it was seen to lack
   */
  private record Lack(int round, State state) {}

  private enum State {
    /** Its writer is still sending it. */
    ARRIVING,
    /** Missing or damaged. */
    WANTED,
    LOST
  }

  private record Failures(long all, long lost) {
    static final Failures NONE = new Failures(0, 0);
  }

  /** Counts a blob, if there is room; returns whether it was not known to lack. */
  synchronized boolean lacks(String blobId) {
    var before = named.get(blobId);
    name(blobId, before != null && before.state() == State.LOST ? State.LOST : State.WANTED);
    return before == null;
  }

  /** Keeps counting a blob that is known to lack. */
  synchronized void stillLacks(String blobId) {
    named.computeIfPresent(blobId, (id, lack) -> new Lack(round, lack.state()));
  }

  /** Counts a blob that its writer is still sending. */
  synchronized void isArriving(String blobId) {
    name(blobId, State.ARRIVING);
  }

  /**
   * Stops counting a blob that was arriving and is complete now. A blob that is counted for another
   * reason stays counted, because a damaged piece looks complete too.
   */
  synchronized void arrived(String blobId) {
    named.computeIfPresent(blobId, (id, lack) -> lack.state() == State.ARRIVING ? null : lack);
  }

  /**
   * Counts a blob whose copy has failed.
   *
   * @param lost whether no other node has it
   * @return whether it is newly named as lost
   */
  synchronized boolean failed(String blobId, boolean lost) {
    long lostBefore = namedLost;
    if (!name(blobId, lost ? State.LOST : State.WANTED)) {
      failing = new Failures(failing.all() + 1, failing.lost() + (lost ? 1 : 0));
      passOne();
    }
    return namedLost > lostBefore;
  }

  private boolean name(String blobId, State state) {
    if (named.size() >= NAMED_MAX && !named.containsKey(blobId)) {
      return false;
    }
    forget(blobId);
    named.put(blobId, new Lack(round, state));
    namedLost += state == State.LOST ? 1 : 0;
    return true;
  }

  synchronized void copied(String blobId, long bytes) {
    forget(blobId);
    passOne();
    healed++;
    healedBytes += bytes;
  }

  /** Stops counting a piece that is counted in another way from now on. */
  synchronized void passed(String pieceId) {
    forget(pieceId);
    passOne();
  }

  /** Sets the number of pieces that wait for a node or a drive. */
  synchronized void waiting(long pieces) {
    waiting = pieces;
  }

  /** Stops counting a blob that is here, or is no longer needed. */
  synchronized void forget(String blobId) {
    var lack = named.remove(blobId);
    namedLost -= lack != null && lack.state() == State.LOST ? 1 : 0;
  }

  synchronized void comparisonBegins() {
    if (left() == 0) {
      healedBefore = healed;
      healedBytesBefore = healedBytes;
      sized = 0;
      sizedBytes = 0;
    }
    round++;
    failing = Failures.NONE;
  }

  /** Sets the number of blobs that the comparison has yet to copy. */
  synchronized void ahead(long blobs) {
    ahead = blobs;
    if (blobs > 0) {
      failed = new Failures(0, failed.lost());
    }
  }

  /**
   * Takes one piece off the estimate of those ahead. The estimate stays above zero until the
   * comparison ends, because more may be missing than the digests have shown.
   */
  private void passOne() {
    ahead -= ahead > 1 ? 1 : 0;
  }

  /** Notes that the comparison tries all blobs again. */
  synchronized void recount() {
    failed = new Failures(0, Math.max(failed.lost(), failing.lost()));
    ahead += failing.all();
    failing = Failures.NONE;
  }

  /** The named blobs that no writer is sending. */
  synchronized List<String> wanted() {
    return named.entrySet().stream()
        .filter(lack -> lack.getValue().state() != State.ARRIVING)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Takes in the length of a missing blob, from which that of the others is estimated. */
  synchronized void sized(long bytes) {
    sized++;
    sizedBytes += (double) bytes;
  }

  /**
   * Forgets the blobs that were not seen to lack since the comparison began.
   *
   * @param kept selects the blobs that stay counted although the comparison has not seen them
   * @return the forgotten ones
   */
  synchronized List<String> comparisonEnded(Predicate<String> kept) {
    var stale = new ArrayList<String>();
    named.forEach(
        (blobId, lack) -> {
          if (lack.round() != round && !kept.test(blobId)) {
            stale.add(blobId);
          }
        });
    stale.forEach(this::forget);
    ahead = 0;
    failed = failing;
    return stale;
  }

  /**
   * Returns the number of pieces that are still lacking. The named ones may also be among those
   * ahead, so the larger of these two numbers counts, not their sum.
   */
  private long left() {
    return Math.max(Math.max(named.size(), ahead) + failing.all(), named.size() + failed.all());
  }

  /** Number of blobs that are yet to be copied, without {@link #lost}. */
  synchronized long missing() {
    return Math.max(0, left() - lost()) + waiting;
  }

  /** Number of blobs that no other node has. */
  synchronized long lost() {
    return namedLost + Math.max(failing.lost(), failed.lost());
  }

  synchronized long healed() {
    return healed;
  }

  synchronized long healedBytes() {
    return healedBytes;
  }

  synchronized Healing.Backlog backlog() {
    long left = missing() - waiting;
    long bytesLeft = sized == 0 ? 0 : Math.round(sizedBytes / (double) sized * (double) left);
    return new Healing.Backlog(
        healed - healedBefore, healedBytes - healedBytesBefore, left, bytesLeft);
  }
}
