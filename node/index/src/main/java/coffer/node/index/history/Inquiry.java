package coffer.node.index.history;

import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;

/**
 * One replica's request for the {@link Testimony} of another.
 *
 * @param asker its Raft peer id
 * @param applied index of its last entry that changed rows
 * @param differs whether it has found that the two have different histories
 */
record Inquiry(String asker, long applied, boolean differs) {
  private static final int VERSION = 1;

  byte[] encode() {
    return new RowWriter(VERSION, 64).string(asker).long64(applied).flag(differs).toBytes();
  }

  static Inquiry decode(byte[] body) {
    var in = new RowReader(body, VERSION);
    return new Inquiry(in.string(), in.long64(), in.flag());
  }
}
