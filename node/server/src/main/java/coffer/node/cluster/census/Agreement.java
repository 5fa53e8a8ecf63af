package coffer.node.cluster.census;

import coffer.node.peer.placement.Partitions;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a node can tell of its pieces from digests, partition by partition, apart from a few blobs
 * that it names. Immutable.
 *
 * <p>Encoded: for each partition its {@link Holds} (1 byte) and mark (8 bytes); the ids of the
 * exceptions (16 bytes each).
 */
public final class Agreement {
  /** That of a node that does not answer, or cannot tell yet. */
  public static final Agreement NONE =
      new Agreement(
          IntStream.range(0, Partitions.COUNT).mapToObj(_ -> Part.UNTOLD).toList(), Set.of());

  private static final int PARTS_BYTES = Partitions.COUNT * (1 + Long.BYTES);
  private static final int ID_BYTES = 16;

  private final List<Part> parts;
  private final Set<String> exceptions;

  /** The node's pieces in a partition, all of them sound; the order is that on the wire. */
  enum Holds {
    /** It has to be asked for each blob. */
    UNKNOWN,
    /** Those of its slots, and no others. */
    SLOTS,
    /** Those that it would have without a code, and no others: nothing is converted yet. */
    COPIES
  }

  /**
   * @param mark changes with the set of pieces that are missing, surplus or damaged; 0 if unknown
   */
  record Part(Holds holds, long mark) {
    static final Part UNTOLD = new Part(Holds.UNKNOWN, 0);

    private Part or(Part later) {
      return later.holds == Holds.UNKNOWN && (holds != Holds.UNKNOWN || later.mark == 0)
          ? this
          : later;
    }
  }

  Agreement(List<Part> parts, Set<String> exceptions) {
    this.parts = List.copyOf(parts);
    this.exceptions =
        exceptions.stream()
            .filter(blobId -> parts.get(Partitions.of(blobId)).holds != Holds.UNKNOWN)
            .collect(Collectors.toUnmodifiableSet());
  }

  Part in(int partition) {
    return parts.get(partition);
  }

  boolean covers(int partition) {
    return in(partition).holds != Holds.UNKNOWN;
  }

  Holds of(String blobId) {
    return exceptions.contains(blobId) ? Holds.UNKNOWN : in(Partitions.of(blobId)).holds;
  }

  Set<String> exceptions() {
    return exceptions;
  }

  /** What either of two answers of the same node tells. */
  Agreement or(Agreement later) {
    var named = new HashSet<>(exceptions);
    named.addAll(later.exceptions);
    return new Agreement(
        IntStream.range(0, Partitions.COUNT).mapToObj(at -> in(at).or(later.in(at))).toList(),
        named);
  }

  byte[] encode() {
    var out = ByteBuffer.allocate(PARTS_BYTES + exceptions.size() * ID_BYTES);
    for (var part : parts) {
      out.put((byte) List.of(Holds.values()).indexOf(part.holds)).putLong(part.mark);
    }
    exceptions.forEach(blobId -> out.put(HexFormat.of().parseHex(blobId)));
    return out.array();
  }

  /** Fails with {@link IllegalArgumentException}. */
  static Agreement decode(byte[] encoded) {
    if (encoded.length < PARTS_BYTES || encoded.length % ID_BYTES != 0) {
      throw new IllegalArgumentException("an answer of the wrong length");
    }
    var in = ByteBuffer.wrap(encoded);
    return new Agreement(
        IntStream.range(0, Partitions.COUNT)
            .mapToObj(_ -> new Part(holds(in.get()), in.getLong()))
            .toList(),
        IntStream.iterate(PARTS_BYTES, at -> at < encoded.length, at -> at + ID_BYTES)
            .mapToObj(at -> HexFormat.of().formatHex(encoded, at, at + ID_BYTES))
            .collect(Collectors.toSet()));
  }

  /** What only a later release can say tells nothing. */
  private static Holds holds(byte tag) {
    var known = Holds.values();
    return tag >= 0 && tag < known.length ? known[tag] : Holds.UNKNOWN;
  }
}
