package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Tests that TLS records of long bodies are sent several at a time. */
final class RecordSocketTest {
  private static final int RECORD = 16 * 1024 + 22;

  /** A socket that keeps what is written to it. */
  private static final class Kept extends Socket {
    private final ArrayList<Integer> writes = new ArrayList<>();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public InputStream getInputStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public OutputStream getOutputStream() {
      return new OutputStream() {
        @Override
        public void write(int one) {
          throw new AssertionError("single bytes are slow");
        }

        @Override
        public void write(byte[] written, int offset, int length) {
          writes.add(length);
          bytes.write(written, offset, length);
        }
      };
    }
  }

  private final Kept kept = new Kept();

  private RecordSocket socket() throws IOException {
    return new RecordSocket(
        kept,
        new WritableByteChannel() {
          @Override
          public int write(ByteBuffer batch) throws IOException {
            var bytes = new byte[batch.remaining()];
            batch.get(bytes);
            kept.getOutputStream().write(bytes);
            return bytes.length;
          }

          @Override
          public boolean isOpen() {
            return true;
          }

          @Override
          public void close() {}
        });
  }

  @Test
  void recordsOfLongBodiesAreWrittenTogether() throws IOException {
    var socket = socket();
    var expected = new ByteArrayOutputStream();
    socket.inBatches(
        () -> {
          for (int count = 0; count < 70; count++) {
            var record = new byte[RECORD];
            Arrays.fill(record, (byte) count);
            expected.writeBytes(record);
            socket.getOutputStream().write(record, 0, RECORD);
            socket.getOutputStream().flush();
          }
        });
    assertArrayEquals(expected.toByteArray(), kept.bytes.toByteArray());
    assertEquals(3, kept.writes.size());
  }

  @Test
  void otherRecordsAreWrittenAtOnce() throws IOException {
    var socket = socket();
    socket.getOutputStream().write(new byte[100], 0, 100);
    assertEquals(1, kept.writes.size());
    socket.inBatches(() -> {});
    assertEquals(1, kept.writes.size());
  }

  @Test
  void recordsOfAFailedCallReachNoOtherConnection() throws IOException {
    var failing = socket();
    assertThrows(
        IOException.class,
        () ->
            failing.inBatches(
                () -> {
                  failing.getOutputStream().write(new byte[100], 0, 100);
                  throw new IOException("closed");
                }));
    socket().inBatches(() -> {});
    assertEquals(0, kept.bytes.size());
  }
}
