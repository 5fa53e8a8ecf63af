package coffer.node.index.row;

import coffer.node.index.record.SealingProgress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The row of a group's {@link SealingProgress}, with its fields in order. */
@NullMarked
public final class SealingCodec {
  private static final int VERSION = 1;

  private SealingCodec() {}

  /** No zone can have this name. */
  public static byte[] key() {
    return RowKeys.founder("!checksums");
  }

  public static byte[] encode(SealingProgress progress) {
    return new RowWriter(VERSION, 64)
        .number(progress.revision())
        .octet(SharedCodecs.code(SealingProgress.Stage.values(), progress.stage()))
        .string(progress.bucket())
        .bytes(progress.from())
        .flag(progress.changed())
        .number(progress.purge())
        .toBytes();
  }

  public static SealingProgress of(IndexView view) {
    return view.get(key()).map(SealingCodec::decode).orElse(SealingProgress.START);
  }

  /** Whether the changes store a progress that leaves work to do. */
  public static boolean leavesWork(RowChanges changes) {
    return changes
        .rows()
        .getOrDefault(key(), Optional.empty())
        .filter(row -> decode(row).stage() != SealingProgress.Stage.DONE)
        .isPresent();
  }

  private static SealingProgress decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var progress =
        new SealingProgress(
            reader.number(),
            reader.oneOf(SealingProgress.Stage.values()),
            reader.string(),
            reader.bytes(),
            reader.flag(),
            reader.number());
    reader.end();
    return progress;
  }
}
