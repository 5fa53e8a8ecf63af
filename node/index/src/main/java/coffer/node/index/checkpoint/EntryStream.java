package coffer.node.index.checkpoint;

import coffer.node.index.log.CatchUp;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.ReplicatedLog;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The form in which kept entries travel. Of each: its length (4 bytes), term and index (8 bytes
 * each), its bytes, and the CRC32C of the stream so far. In place of a length, {@value #COMPLETE}
 * ends a stream with all that the sender knew to be committed, and {@value #GAP} one whose next
 * entry it no longer has. Numbers are big endian.
 */
final class EntryStream implements CatchUp.Entries {
  private static final int COMPLETE = -1;
  private static final int GAP = -2;

  private final CRC32C sum = new CRC32C();
  private final DataOutputStream out;

  EntryStream(OutputStream to) {
    out = new DataOutputStream(new CheckedOutputStream(to, sum));
  }

  @Override
  public void accept(LogPosition at, byte[] entry) throws IOException {
    out.writeInt(entry.length);
    out.writeLong(at.term());
    out.writeLong(at.index());
    out.write(entry);
    out.writeInt((int) sum.getValue());
  }

  void end(boolean complete) throws IOException {
    out.writeInt(complete ? COMPLETE : GAP);
  }

  /** Passes each entry on once it is verified; returns whether the stream was complete. */
  static boolean read(InputStream from, CatchUp.Entries into) throws IOException {
    var sum = new CRC32C();
    var in = new DataInputStream(new CheckedInputStream(new BufferedInputStream(from), sum));
    while (true) {
      int length = in.readInt();
      if (length == COMPLETE || length == GAP) {
        return length == COMPLETE;
      }
      if (length < 0 || length > ReplicatedLog.ENTRY_BYTES_MAX) {
        throw new IOException("invalid length of a kept entry");
      }
      var at = new LogPosition(in.readLong(), in.readLong());
      var entry = new byte[length];
      in.readFully(entry);
      int expected = (int) sum.getValue();
      if (in.readInt() != expected) {
        throw new IOException("checksum mismatch in a kept entry");
      }
      into.accept(at, entry);
    }
  }
}
