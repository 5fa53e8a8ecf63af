package coffer.node.index.row;

import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.NodeCapacity;
import coffer.node.planner.Coding;
import coffer.node.planner.OutPolicy.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The codec of the row that layouts are planned from: its revision, optionally the coding as text,
 * and three maps by node id, each with its size first: capacity (number and bytes of the working
 * drives, used bytes, drives, full), verdict (1 byte), and end of maintenance.
 */
public final class BasisCodec {
  private static final int VERSION = 1;
  private static final Verdict[] VERDICTS = {
    Verdict.OUT, Verdict.NO_PLACE, Verdict.NO_ROOM, Verdict.TOO_MANY_AWAY
  };

  private BasisCodec() {}

  public static byte[] key() {
    return LayoutCodec.prefix();
  }

  public static byte[] encode(LayoutBasis basis) {
    var writer = new RowWriter(VERSION, 512).number(basis.revision());
    writer.optional(basis.coding().map(Coding::toString), writer::string);
    write(
        writer,
        basis.capacities(),
        node -> {
          writer.number(node.workingDrives());
          node.driveBytes().forEach(writer::number);
          writer.number(node.usedBytes()).number(node.drives()).flag(node.full());
        });
    write(writer, basis.absent(), verdict -> writer.octet(SharedCodecs.code(VERDICTS, verdict)));
    write(writer, basis.maintenance(), writer::instant);
    return writer.toBytes();
  }

  private static <T> void write(RowWriter writer, Map<String, T> byNode, Consumer<T> value) {
    writer.number(byNode.size());
    new TreeMap<>(byNode)
        .forEach(
            (nodeId, one) -> {
              writer.string(nodeId);
              value.accept(one);
            });
  }

  /** Fails with {@link CorruptRowException}. */
  public static LayoutBasis decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    try {
      var basis =
          new LayoutBasis(
              reader.number(),
              reader.optional(reader::string).map(Coding::parse),
              read(reader, () -> capacity(reader)),
              read(reader, () -> reader.oneOf(VERDICTS)),
              read(reader, reader::instant));
      reader.end();
      return basis;
    } catch (IllegalArgumentException invalid) {
      throw new CorruptRowException("an impossible basis of layouts");
    }
  }

  private static NodeCapacity capacity(RowReader reader) {
    var driveBytes = new ArrayList<Long>();
    for (int left = reader.count(); left > 0; left--) {
      driveBytes.add(reader.number());
    }
    return new NodeCapacity(driveBytes, reader.number(), reader.count(), reader.flag());
  }

  private static <T> Map<String, T> read(RowReader reader, Supplier<T> value) {
    var byNode = new HashMap<String, T>();
    for (int left = reader.count(); left > 0; left--) {
      byNode.put(reader.string(), value.get());
    }
    return byNode;
  }
}
