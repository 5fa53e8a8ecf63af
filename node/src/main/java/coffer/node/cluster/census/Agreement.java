package coffer.node.cluster.census;

import coffer.node.peer.placement.Partitions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The partitions in which a node has a sound copy of each blob of its share and no other copy,
 * apart from a few blobs that it names. It says nothing of the other partitions. Immutable.
 *
 * <p>Encoded: a bit for each partition, the lowest bit first; the ids of the exceptions (16 bytes
 * each).
 */
public final class Agreement {
  /** That of a node that does not answer, is of an earlier release, or cannot tell yet. */
  public static final Agreement NONE = new Agreement(new BitSet(), Set.of());

  private static final int BITS_BYTES = Partitions.COUNT / Byte.SIZE;
  private static final int ID_BYTES = 16;

  private final BitSet partitions;
  private final Set<String> exceptions;

  Agreement(BitSet partitions, Set<String> exceptions) {
    this.partitions = (BitSet) partitions.clone();
    this.exceptions =
        exceptions.stream()
            .filter(blobId -> partitions.get(Partitions.of(blobId)))
            .collect(Collectors.toUnmodifiableSet());
  }

  boolean covers(int partition) {
    return partitions.get(partition);
  }

  /** Whether the node has a sound copy of the blob if it should, and none otherwise. */
  boolean covers(String blobId) {
    return covers(Partitions.of(blobId)) && !exceptions.contains(blobId);
  }

  Set<String> exceptions() {
    return exceptions;
  }

  /** What either of two answers of the same node covers. */
  Agreement or(Agreement later) {
    var either = (BitSet) partitions.clone();
    either.or(later.partitions);
    var named = new HashSet<>(exceptions);
    named.addAll(later.exceptions);
    return new Agreement(either, named);
  }

  byte[] encode() {
    var out = ByteBuffer.allocate(BITS_BYTES + exceptions.size() * ID_BYTES);
    out.put(Arrays.copyOf(partitions.toByteArray(), BITS_BYTES));
    exceptions.forEach(blobId -> out.put(HexFormat.of().parseHex(blobId)));
    return out.array();
  }

  /** Fails with {@link IllegalArgumentException}. */
  static Agreement decode(byte[] encoded) {
    if (encoded.length < BITS_BYTES || encoded.length % ID_BYTES != 0) {
      throw new IllegalArgumentException("an answer of the wrong length");
    }
    return new Agreement(
        BitSet.valueOf(Arrays.copyOf(encoded, BITS_BYTES)),
        IntStream.iterate(BITS_BYTES, at -> at < encoded.length, at -> at + ID_BYTES)
            .mapToObj(at -> HexFormat.of().formatHex(encoded, at, at + ID_BYTES))
            .collect(Collectors.toSet()));
  }
}
