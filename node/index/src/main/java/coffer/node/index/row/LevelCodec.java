package coffer.node.index.row;

import coffer.node.peer.level.Levels;
import java.util.HashMap;

/**
 * The codec of the row with the feature levels: the cluster's, the number of members, and id and
 * level of each. Later releases may append to it, but keep its version: every release must be able
 * to tell that it is too old.
 */
public final class LevelCodec {
  private static final int VERSION = 1;

  private LevelCodec() {}

  /**
   * The row's key: that of the founder of a zone without a name. Earlier releases never read it,
   * and leave it out of restores, which they would not do with a new kind.
   */
  public static byte[] key() {
    return RowKeys.founder("");
  }

  public static byte[] encode(Levels levels) {
    var writer = new RowWriter(VERSION, 256).number(levels.cluster());
    writer.number(levels.members().size());
    levels.members().forEach((nodeId, level) -> writer.string(nodeId).number(level));
    return writer.toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static Levels decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    int cluster = reader.count();
    var members = new HashMap<String, Integer>();
    for (int left = reader.count(); left > 0; left--) {
      members.put(reader.string(), reader.count());
    }
    return new Levels(cluster, members);
  }
}
