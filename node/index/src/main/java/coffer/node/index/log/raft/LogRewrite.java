package coffer.node.index.log.raft;

import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.file.SegmentWriter;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** The replacement of the payloads in a closed log by others of the same length and meaning. */
public final class LogRewrite {
  private LogRewrite() {}

  /**
   * Rewrites one segment after the other, each atomically. Blocks.
   *
   * @param directory has the logs of all groups
   * @param change gets each payload that is not empty
   */
  public static void run(Path directory, String group, UnaryOperator<byte[]> change)
      throws IOException {
    var folder = new RaftFolder(directory);
    // It has the earlier payloads, and other replicas can do without it.
    Folders.delete(folder.kept(RaftFolder.groupId(group)));
    var files = folder.log(RaftFolder.groupId(group));
    SegmentWriter.deleteSpares(files);
    for (var segment : SegmentFile.in(files)) {
      LogSegment.rewrite(segment, entry -> changed(entry, change));
    }
  }

  private static LogEntryProto changed(LogEntryProto entry, UnaryOperator<byte[]> change) {
    if (!entry.hasStateMachineLogEntry()) {
      return entry;
    }
    var logged = RatisEntry.parse(entry.getStateMachineLogEntry().getLogData());
    if (logged.payload().length == 0) {
      return entry;
    }
    var changed = entry.toBuilder();
    changed
        .getStateMachineLogEntryBuilder()
        .setLogData(new RatisEntry(logged.term(), change.apply(logged.payload())).bytes());
    return changed.build();
  }
}
