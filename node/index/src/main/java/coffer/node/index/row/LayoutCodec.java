package coffer.node.index.row;

import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.ScopeLayout;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * The codec of a scope's layout: the current one, and optionally the one before nodes went out.
 * Each is its version, the table of copies, and optionally data shards, parity shards and their
 * table. A table is its width, the ids of its nodes, and for each slot the position of its node in
 * as few bits as the highest needs, the lowest bit first, without zero bytes at the end.
 *
 * <p>The key is {@code 0c | / | scope}: that of the founder of a zone with an impossible name,
 * which restores leave out. A layout means nothing to the nodes of another cluster.
 */
public final class LayoutCodec {
  private static final int VERSION = 1;
  private static final byte[] PREFIX = RowKeys.founder("/");

  private LayoutCodec() {}

  /** The key prefix of all layouts, which is also the key of their {@link BasisCodec basis}. */
  public static byte[] prefix() {
    return PREFIX.clone();
  }

  /** The changes of layouts and of their basis. */
  public static Map<byte[], Optional<byte[]>> changed(RowChanges changes) {
    return changes.rows().subMap(PREFIX, RowKeys.prefixEnd(PREFIX));
  }

  public static byte[] key(Scope scope) {
    return RowKeys.join(PREFIX, RowKeys.utf8(scope.id()));
  }

  /** Some rows after one of them has changed; fails with {@link CorruptRowException}. */
  public static StoredLayouts apply(StoredLayouts rows, byte[] key, Optional<byte[]> value) {
    return Arrays.equals(key, BasisCodec.key())
        ? rows.with(value.map(BasisCodec::decode).orElse(LayoutBasis.NONE))
        : rows.with(scope(key), value.map(LayoutCodec::decode));
  }

  private static Scope scope(byte[] key) {
    try {
      return Scope.parse(
          new String(key, PREFIX.length, key.length - PREFIX.length, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException invalid) {
      throw new CorruptRowException("a layout of no scope");
    }
  }

  public static byte[] encode(ScopeLayout layout) {
    var writer = new RowWriter(VERSION, 1 << 14);
    write(writer, layout.current());
    return writer.optional(layout.beforeOut(), before -> write(writer, before)).toBytes();
  }

  private static void write(RowWriter writer, Layout layout) {
    write(writer.number(layout.version()), layout.copies());
    writer.optional(
        layout.shards(),
        shards ->
            write(
                writer.number(shards.code().data()).number(shards.code().parity()),
                shards.table()));
  }

  private static void write(RowWriter writer, SlotTable table) {
    var nodes = table.nodes();
    writer.number(table.width()).number(nodes.size());
    nodes.forEach(writer::string);
    int bits = bits(nodes.size());
    var packed = new BitSet();
    for (int at = 0; bits > 0 && at < Partitions.COUNT * table.width(); at++) {
      int position =
          Collections.binarySearch(nodes, table.node(at / table.width(), at % table.width()));
      for (int bit = 0; bit < bits; bit++) {
        packed.set(at * bits + bit, (position >> bit & 1) == 1);
      }
    }
    writer.bytes(packed.toByteArray());
  }

  private static int bits(int nodes) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(nodes - 1);
  }

  /** Fails with {@link CorruptRowException}. */
  public static ScopeLayout decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    try {
      var layout = new ScopeLayout(layout(reader), reader.optional(() -> layout(reader)));
      reader.end();
      return layout;
    } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
      throw new CorruptRowException("an impossible layout");
    }
  }

  /** The version of the current layout in a row, without reading its tables. */
  public static long version(byte[] row) {
    return new RowReader(row, VERSION).number();
  }

  private static Layout layout(RowReader reader) {
    return new Layout(
        reader.number(),
        table(reader),
        reader.optional(
            () -> new Layout.Shards(new Code(reader.count(), reader.count()), table(reader))));
  }

  private static SlotTable table(RowReader reader) {
    int width = reader.count();
    var nodes = new ArrayList<String>();
    for (int left = reader.count(); left > 0; left--) {
      nodes.add(reader.string());
    }
    int bits = bits(nodes.size());
    var packed = BitSet.valueOf(reader.bytes());
    return SlotTable.of(
        width,
        (partition, slot) -> {
          int position = 0;
          for (int bit = 0; bit < bits; bit++) {
            position |= packed.get((partition * width + slot) * bits + bit) ? 1 << bit : 0;
          }
          return nodes.get(position);
        });
  }
}
