package coffer.node.storage.drive;

import coffer.node.peer.placement.PieceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which drive of a node should have a piece, by weighted rendezvous hashing. Pure. Nothing depends
 * on it but speed and balance: a piece that is not at its home is found on any other drive.
 *
 * @param seats the drives that are not leaving. Those that are absent or full are included, so that
 *     a fault does not change the home of any piece
 * @param standalone whether all siblings are on this node. If so, a piece skips the homes of its
 *     siblings with lower numbers, so that each sibling has a different home
 */
public record DriveChoice<T extends DriveChoice.Seat>(List<T> seats, boolean standalone) {
  private static final long GOLDEN = 0x9e3779b97f4a7c15L;

  /**
   * The fraction of free space below which a drive is the last choice for new pieces, and begins to
   * move pieces to other drives.
   */
  private static final double TIGHT = 0.05;

  /**
   * The fraction of free space at which a drive stops moving pieces away. They go only to drives
   * with at least {@link #ROOMY} free.
   */
  private static final double RELIEVED = 0.10;

  private static final double ROOMY = 0.15;

  /** What the choice knows of a drive. */
  public interface Seat {
    /** Any number that differs from those of the node's other drives. */
    long seed();

    long totalBytes();

    /** What pieces may use, without the reserve. */
    long freeBytes();

    /** Whether it is in service and not full. */
    boolean takesPieces();

    /** Whether it is new, and has yet to take its share. */
    boolean isFilling();
  }

  /** Why a piece might move. */
  public enum Urge {
    /** Nothing urges a move. The piece moves only if its home is a new drive. */
    NONE,
    /** Its drive {@link #sheds}. */
    SHED,
    /** Its drive is being drained, or has a sibling. */
    LEAVE
  }

  /**
   * Returns the drive that should have the piece, which is the first of {@link #order}. There must
   * be at least one seat.
   */
  public T home(PieceId piece) {
    var homes = homes(piece, piece.number() + 1);
    return homes.size() > piece.number() ? homes.getLast() : order(piece).getFirst();
  }

  /**
   * All seats, the likeliest first: its home, then those that are no sibling's home, then the homes
   * of the last siblings, which readers need least.
   */
  public List<T> order(PieceId piece) {
    int width = piece instanceof PieceId.Shard shard ? shard.code().width() : PieceId.Copy.MAX;
    var homes = homes(piece, width);
    var order = new ArrayList<>(seats);
    order.removeAll(homes);
    long hash = hash(piece, piece.number());
    order.sort(Comparator.comparingDouble(seat -> distance(hash, seat)));
    if (homes.size() > piece.number()) {
      order.addFirst(homes.remove(piece.number()));
    }
    order.addAll(homes.reversed());
    return order;
  }

  /**
   * The drives for a new piece, the best first. The caller takes the first that has no sibling of
   * the piece.
   */
  public List<T> targets(PieceId piece) {
    var roomy = new ArrayList<T>();
    var tight = new ArrayList<T>();
    for (var seat : order(piece)) {
      if (seat.takesPieces()) {
        (has(seat, TIGHT) ? roomy : tight).add(seat);
      }
    }
    roomy.addAll(tight);
    return roomy;
  }

  /** As {@link #targets}, for a piece that is on a drive already; none if it should stay. */
  public List<T> destinations(PieceId piece, T from, Urge urge) {
    var wanted =
        switch (urge) {
          case LEAVE -> targets(piece).stream();
          case SHED -> targets(piece).stream().filter(seat -> has(seat, ROOMY));
          case NONE ->
              Stream.of(home(piece))
                  .filter(home -> home.isFilling() && home.takesPieces())
                  .filter(home -> has(home, ROOMY) || room(home) >= room(from) - TIGHT);
        };
    return wanted.filter(seat -> !seat.equals(from)).toList();
  }

  /**
   * Whether a drive should give pieces to others for lack of room.
   *
   * @param begun whether the drive was already giving pieces away, in which case it goes on until
   *     it has more room
   */
  public boolean sheds(T seat, boolean begun) {
    return !has(seat, begun ? RELIEVED : TIGHT)
        && seats.stream().anyMatch(other -> other.takesPieces() && has(other, ROOMY));
  }

  private static boolean has(Seat seat, double freePart) {
    return room(seat) >= freePart;
  }

  private static double room(Seat seat) {
    return (double) seat.freeBytes() / Math.max(1, seat.totalBytes());
  }

  /** The homes of the first siblings, by number; none unless all are on this node. */
  private List<T> homes(PieceId piece, int count) {
    var homes = new ArrayList<T>();
    var free = new ArrayList<>(seats);
    while (standalone && homes.size() < count && !free.isEmpty()) {
      long hash = hash(piece, homes.size());
      int nearest = 0;
      double least = Double.POSITIVE_INFINITY;
      for (int at = 0; at < free.size(); at++) {
        double distance = distance(hash, free.get(at));
        if (distance < least) {
          least = distance;
          nearest = at;
        }
      }
      homes.add(free.remove(nearest));
    }
    return homes;
  }

  private static long hash(PieceId piece, int number) {
    long high = HexFormat.fromHexDigitsToLong(piece.blobId(), 0, 16);
    long low = HexFormat.fromHexDigitsToLong(piece.blobId(), 16, 32);
    return mix(mix(mix(high) + low) + number * GOLDEN);
  }

  /**
   * Returns a pseudo-random distance between a piece and a drive. It is exponentially distributed
   * with the drive's size as the rate, so a drive's chance to be the nearest is proportional to its
   * size.
   */
  private static double distance(long hash, Seat seat) {
    double uniform = ((mix(hash + seat.seed() * GOLDEN) >>> 11) + 1) * 0x1p-53;
    return -Math.log(uniform) / Math.max(1, seat.totalBytes());
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
    return mixed ^ mixed >>> 31;
  }
}
