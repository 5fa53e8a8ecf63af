package coffer.node.index.log.raft;

import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.SegmentFile;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;

/** The files of a group's log as Ratis leaves them, with a segment for each entry. */
public final class SegmentFolder {
  private final Path current;
  private final Path kept;

  public SegmentFolder(Path raft, String group) throws IOException {
    var folder = new RaftFolder(raft);
    current = Files.createDirectories(folder.log(RaftFolder.groupId(group)));
    kept = folder.kept(RaftFolder.groupId(group));
  }

  public Path append(LogPosition at, byte[] payload) throws IOException {
    return append(at, new RatisEntry(at.term(), payload));
  }

  Path append(LogPosition at, RatisEntry data) throws IOException {
    var entry = new ByteArrayOutputStream();
    LogEntryProto.newBuilder()
        .setTerm(at.term())
        .setIndex(at.index())
        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data.bytes()))
        .build()
        .writeDelimitedTo(entry);
    var crc = new CRC32C();
    crc.update(entry.toByteArray());
    var file = current.resolve("log_" + at.index() + "-" + at.index());
    try (var out = new DataOutputStream(Files.newOutputStream(file))) {
      out.write("RaftLog1".getBytes(StandardCharsets.US_ASCII));
      entry.writeTo(out);
      out.writeInt((int) crc.getValue());
    }
    return file;
  }

  public void purge(long index) throws IOException {
    for (var segment : SegmentFile.in(current)) {
      if (segment.last() <= index) {
        Files.delete(segment.path());
      }
    }
  }

  /** The number of segments that are kept for other replicas. */
  public int kept() throws IOException {
    return SegmentFile.in(kept).size();
  }
}
