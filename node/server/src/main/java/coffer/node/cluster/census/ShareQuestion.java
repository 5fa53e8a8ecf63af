package coffer.node.cluster.census;

import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The question in which partitions a node holds just its share of a group's blobs. It names the
 * blobs and the nodes that it means, so the answer is true without a leader, and whichever side is
 * behind.
 *
 * <p>Encoded: flag audit (1 byte); count, high and low of each digest (8 bytes each); the group's
 * name, the placement and the members as lines of UTF-8.
 *
 * @param placement as {@link BlobCensus.Basis#placement()}
 * @param members as {@link BlobCensus.Basis#members}
 * @param digests of all the group's blobs, for each partition
 * @param audit whether the node first looks for files that have vanished
 */
public record ShareQuestion(
    String group, String placement, List<String> members, List<Digest> digests, boolean audit) {
  private static final int HEAD_BYTES = 1 + Partitions.COUNT * 3 * Long.BYTES;

  public ShareQuestion {
    members = List.copyOf(members);
    digests = List.copyOf(digests);
  }

  byte[] encode() {
    var text =
        (group + "\n" + placement + "\n" + String.join("\n", members))
            .getBytes(StandardCharsets.UTF_8);
    var out = ByteBuffer.allocate(HEAD_BYTES + text.length).put((byte) (audit ? 1 : 0));
    digests.forEach(one -> out.putLong(one.count()).putLong(one.high()).putLong(one.low()));
    return out.put(text).array();
  }

  /** Fails with {@link IllegalArgumentException}. */
  static ShareQuestion decode(byte[] encoded) {
    if (encoded.length <= HEAD_BYTES) {
      throw new IllegalArgumentException("a truncated question");
    }
    var in = ByteBuffer.wrap(encoded);
    boolean audit = in.get() != 0;
    var digests =
        Stream.generate(() -> new Digest(in.getLong(), in.getLong(), in.getLong()))
            .limit(Partitions.COUNT)
            .toList();
    var lines = StandardCharsets.UTF_8.decode(in).toString().lines().toList();
    if (lines.size() < 2) {
      throw new IllegalArgumentException("a truncated question");
    }
    return new ShareQuestion(
        lines.getFirst(), lines.get(1), lines.subList(2, lines.size()), digests, audit);
  }
}
