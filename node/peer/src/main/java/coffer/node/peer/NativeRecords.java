package coffer.node.peer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The buffers of BoringSSL's engine. They are outside the heap, so that it shares them with the
 * socket. A connection borrows one only while it waits for records or has some left. Reads ignore
 * the socket's timeout.
 */
final class NativeRecords implements Records {
  /** The end of each buffer takes the plaintext of one record. */
  private static final SpareBuffers SPARE = new SpareBuffers(READ_BYTES + RECORD_BYTES);

  private final SocketChannel socket;
  private final SSLEngine engine;
  private @Nullable ByteBuffer received;

  NativeRecords(SocketChannel socket, SSLEngine engine) {
    this.socket = socket;
    this.engine = engine;
  }

  /** The plaintext is gathered at the end of the batch, so that all parts share a record. */
  @Override
  public SSLEngineResult encrypt(ByteBuffer[] parts, ByteBuffer batch) throws SSLException {
    int end = batch.limit();
    var plain = batch.slice(end - PLAIN_BYTES, PLAIN_BYTES);
    for (var part : parts) {
      plain.put(part.slice(part.position(), Math.min(part.remaining(), plain.remaining())));
    }
    var result = engine.wrap(plain.flip(), batch.limit(end - PLAIN_BYTES));
    batch.limit(end);
    int consumed = result.bytesConsumed();
    for (var part : parts) {
      int taken = Math.min(consumed, part.remaining());
      part.position(part.position() + taken);
      consumed -= taken;
    }
    return result;
  }

  @Override
  public int receive() throws IOException {
    var buffer = received == null ? SPARE.take() : received.compact();
    try {
      return socket.read(buffer.limit(READ_BYTES));
    } finally {
      keepUnlessEmpty(buffer.flip());
    }
  }

  private void keepUnlessEmpty(ByteBuffer buffer) {
    received = buffer.hasRemaining() ? buffer : null;
    if (received == null) {
      SPARE.give(buffer);
    }
  }

  @Override
  public boolean hasReceived() {
    return received != null;
  }

  @Override
  public SSLEngineResult decrypt(ByteBuffer into) throws SSLException {
    var buffer = Objects.requireNonNull(received);
    var plain = buffer.duplicate().clear().slice(READ_BYTES, RECORD_BYTES);
    boolean established = engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    var result = engine.unwrap(buffer, plain);
    // This engine would report a damaged record only after it has sent its alert.
    if (established
        && result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP
        && !engine.isInboundDone()) {
      throw new SSLException("a TLS record is damaged");
    }
    into.put(plain.flip());
    keepUnlessEmpty(buffer);
    return result;
  }
}
