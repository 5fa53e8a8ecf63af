package coffer.node.index.log.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * A reader of a {@link LogSegment} that holds one entry at a time, for those who take long over
 * them. The segment may be appended to, renamed or deleted meanwhile.
 */
public final class SegmentReader implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int ENTRY_BYTES_MAX = 4 << 20;

  private final InputStream file;
  private final CodedInputStream in;

  public SegmentReader(Path segment) throws IOException {
    file = Files.newInputStream(segment);
    in = CodedInputStream.newInstance(file, BUFFER_BYTES);
  }

  /** The next entry; empty at the end, and at damage. */
  public Optional<LogEntryProto> next() throws IOException {
    try {
      if (in.getTotalBytesRead() == 0
          && !Arrays.equals(in.readRawBytes(LogSegment.HEADER.length), LogSegment.HEADER)) {
        return Optional.empty();
      }
      int length = in.readRawVarint32();
      if (length <= 0 || length > ENTRY_BYTES_MAX) {
        return Optional.empty();
      }
      var entry = in.readRawBytes(length);
      return Integer.reverseBytes(in.readRawLittleEndian32()) == checksum(entry)
          ? Optional.of(LogEntryProto.parseFrom(entry))
          : Optional.empty();
    } catch (InvalidProtocolBufferException cutShort) {
      return Optional.empty();
    }
  }

  private static int checksum(byte[] entry) throws IOException {
    var length = new byte[CodedOutputStream.computeUInt32SizeNoTag(entry.length)];
    CodedOutputStream.newInstance(length).writeUInt32NoTag(entry.length);
    var crc = new CRC32C();
    crc.update(length);
    crc.update(entry);
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
