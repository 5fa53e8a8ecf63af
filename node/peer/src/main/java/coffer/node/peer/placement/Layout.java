package coffer.node.peer.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The places of one scope's blobs.
 *
 * @param version from 1; rises with each change
 * @param copies for blobs that are not coded, or not yet; at most {@link PieceId.Copy#MAX} wide
 * @param shards empty if all blobs are kept as copies
 */
public record Layout(long version, SlotTable copies, Optional<Shards> shards) {

  /** A code, and the node of each of its shards. */
  public record Shards(Code code, SlotTable table) {
    public Shards {
      if (table.width() != code.width()) {
        throw new IllegalArgumentException("the table must have a slot for each shard");
      }
    }
  }

  public Layout {
    if (copies.width() > PieceId.Copy.MAX) {
      throw new IllegalArgumentException("too many copies");
    }
  }

  /** The layout of one node that has all pieces on its drives. */
  public static Layout alone(long version, String nodeId, int copies, Optional<Code> code) {
    return new Layout(
        version,
        SlotTable.of(copies, (_, _) -> nodeId),
        code.map(chosen -> new Shards(chosen, SlotTable.of(chosen.width(), (_, _) -> nodeId))));
  }

  public Optional<Code> code() {
    return shards.map(Shards::code);
  }

  /** The slots of a blob's copies. */
  public List<Slot> copiesOf(String blobId) {
    var row = copies.row(Partitions.of(blobId));
    var slots = new ArrayList<Slot>(row.size());
    for (int slot = 0; slot < row.size(); slot++) {
      int earlier = Collections.frequency(row.subList(0, slot), row.get(slot));
      slots.add(new Slot(new PieceId.Copy(blobId, earlier), row.get(slot)));
    }
    return slots;
  }

  /** The slots that a blob should fill: shards by number if it is to be coded, otherwise copies. */
  public List<Slot> slotsOf(String blobId) {
    if (shards.isEmpty() || !PieceId.isCodable(blobId)) {
      return copiesOf(blobId);
    }
    var code = shards.get().code();
    var row = shards.get().table().row(Partitions.of(blobId));
    return IntStream.range(0, row.size())
        .mapToObj(number -> new Slot(new PieceId.Shard(blobId, code, number), row.get(number)))
        .toList();
  }
}
