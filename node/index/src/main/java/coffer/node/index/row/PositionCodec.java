package coffer.node.index.row;

import coffer.node.index.log.LogPosition;
import java.util.Optional;

/** The codec of the row with the last applied log entry: its term and its index (8 bytes each). */
public final class PositionCodec {
  private static final int VERSION = 1;

  private PositionCodec() {}

  /** Encodes the row's value; see the class comment for the format. */
  public static byte[] encode(LogPosition position) {
    return new RowWriter(VERSION, 17).long64(position.term()).long64(position.index()).toBytes();
  }

  /** Decodes the position; {@link LogPosition#NONE} for a missing row. */
  public static LogPosition decode(Optional<byte[]> row) {
    if (row.isEmpty()) {
      return LogPosition.NONE;
    }
    var reader = new RowReader(row.get(), VERSION);
    return new LogPosition(reader.long64(), reader.long64());
  }

  /** The last applied entry of a snapshot. */
  public static LogPosition of(IndexView view) {
    return decode(view.get(RowKeys.meta()));
  }
}
