package coffer.node.peer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/** The buffers of the JDK's engine, whose ciphers are twice as fast in the heap as outside it. */
final class HeapRecords implements Records {
  private final ByteBuffer received = ByteBuffer.allocate(READ_BYTES).flip();
  private final ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);
  private final SocketChannel socket;
  private final SSLEngine engine;

  /** Unlike the channel, it obeys the socket's timeout. */
  private final InputStream wire;

  HeapRecords(SocketChannel socket, SSLEngine engine) throws IOException {
    this.socket = socket;
    this.engine = engine;
    wire = socket.socket().getInputStream();
  }

  @Override
  public SSLEngineResult encrypt(ByteBuffer[] parts, ByteBuffer batch) throws SSLException {
    var result = engine.wrap(parts, record.clear());
    batch.put(record.flip());
    return result;
  }

  @Override
  public int receive() throws IOException {
    int kept = received.compact().flip().limit();
    int count =
        socket.isBlocking()
            ? wire.read(received.array(), kept, READ_BYTES - kept)
            : socket.read(ByteBuffer.wrap(received.array(), kept, READ_BYTES - kept));
    received.limit(kept + Math.max(count, 0));
    return count;
  }

  @Override
  public boolean hasReceived() {
    return received.hasRemaining();
  }

  @Override
  public SSLEngineResult decrypt(ByteBuffer into) throws SSLException {
    return engine.unwrap(received, into);
  }
}
