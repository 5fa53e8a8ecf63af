package coffer.http.server.socket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's side of TLS for one {@link SocketStage}. It works in buffers of the current thread,
 * and between calls keeps only an incomplete record and what the socket did not take. Those buffers
 * are arrays, since the JDK's ciphers are half as fast outside the heap. Not thread-safe.
 */
final class TlsRecords {
  private static final Logger LOG = LoggerFactory.getLogger(TlsRecords.class);
  private static final ByteBuffer[] NOTHING = {ByteBuffer.allocate(0)};

  /** A record's header ends with the length of the rest, in two bytes. */
  private static final int HEADER_BYTES = 5;

  /** Twice the size of RFC 8446, which the JDK tolerates. */
  private static final int RECORD_BYTES_MAX = 34 * 1024;

  /** One write: a quarter of a chunk, in records. A stalled client holds up to as much. */
  private static final int BATCH_BYTES = 264 * 1024;

  /** A client can provoke handshake messages without reading them. */
  private static final int UNSENT_BYTES_MAX = 2 * BATCH_BYTES;

  /** With TLS 1.2 a client can ask for further ones, which would wait in no queue. */
  private static final int HANDSHAKES_MAX = 4;

  private static final int READ_BYTES_MAX = ReadSize.BYTES_MAX + 2 * RECORD_BYTES_MAX;
  private static final ThreadLocal<Buffers> BUFFERS = ThreadLocal.withInitial(Buffers::new);

  private static final class Buffers {
    final ByteBuffer received = ByteBuffer.allocate(HEADER_BYTES + Character.MAX_VALUE);
    final ByteBuffer plain = ByteBuffer.allocate(READ_BYTES_MAX);
    final ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES_MAX);
  }

  private final SSLEngine engine;
  private int handshakes;
  private ByteString incomplete;
  private ByteString unsent = ByteString.emptyByteString();

  /**
   * @param prefix what was read from the socket before
   */
  TlsRecords(SSLContext context, ByteString prefix) {
    engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    // Many clients prefer AES-128, which is cheaper for both sides than the JDK's first choice.
    var parameters = engine.getSSLParameters();
    parameters.setUseCipherSuitesOrder(false);
    engine.setSSLParameters(parameters);
    incomplete = prefix;
  }

  SSLSession session() {
    return engine.getSession();
  }

  /** Takes one read, and returns the plaintext of the records that are complete with it. */
  ByteString decrypt(ByteBuffer wire) throws SSLException {
    var buffers = BUFFERS.get();
    var received = buffers.received.clear();
    incomplete.copyToBuffer(received);
    var plain = buffers.plain.clear();
    do {
      takeRecord(wire, received);
      received.flip();
      for (var status = Status.OK; status == Status.OK && received.hasRemaining(); ) {
        status = counted(engine.unwrap(received, plain)).getStatus();
        queueMessages();
      }
      if (received.position() == 0 && wire.hasRemaining() && !engine.isInboundDone()) {
        throw new SSLException("a message is not a TLS record");
      }
      received.compact();
    } while (wire.hasRemaining() && !engine.isInboundDone());
    incomplete = ByteString.fromByteBuffer(received.flip());
    return ByteString.fromArrayUnsafe(Arrays.copyOf(plain.array(), plain.position()));
  }

  /**
   * Completes the record at the start of the buffer, as far as it has arrived. The engine passes
   * over each byte three times, and a single record stays in the core's first cache meanwhile.
   */
  private static void takeRecord(ByteBuffer wire, ByteBuffer record) {
    takeUpTo(HEADER_BYTES, wire, record);
    if (record.position() >= HEADER_BYTES) {
      takeUpTo(HEADER_BYTES + record.getChar(HEADER_BYTES - Character.BYTES), wire, record);
    }
  }

  private static void takeUpTo(int end, ByteBuffer wire, ByteBuffer record) {
    int count = Math.clamp((long) end - record.position(), 0, wire.remaining());
    wire.get(record.array(), record.arrayOffset() + record.position(), count);
    record.position(record.position() + count);
  }

  /** A key update of TLS 1.3 ends like a handshake, but costs little. */
  private SSLEngineResult counted(SSLEngineResult result) throws SSLException {
    if (result.getHandshakeStatus() == HandshakeStatus.FINISHED
        && !session().getProtocol().equals("TLSv1.3")
        && ++handshakes > HANDSHAKES_MAX) {
      throw new SSLException("too many renegotiations");
    }
    return result;
  }

  /** Runs the engine's tasks, and takes the messages that it has to send. */
  private void queueMessages() throws SSLException {
    while (true) {
      while (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
        engine.getDelegatedTask().run();
      }
      if (engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
        return;
      }
      var record = BUFFERS.get().record.clear();
      if (counted(engine.wrap(NOTHING, record)).bytesProduced() == 0
          || unsent.size() > UNSENT_BYTES_MAX) {
        throw new SSLException("the handshake cannot go on");
      }
      unsent = unsent.concat(ByteString.fromByteBuffer(record.flip()));
    }
  }

  /**
   * Fills an empty buffer for one write, after which {@link #written} must be called.
   *
   * @param last whether the connection ends after this plaintext
   * @return the number of its bytes that were taken
   */
  int encrypt(ByteString plain, boolean last, ByteBuffer wire) throws SSLException {
    if (last && plain.isEmpty() && !engine.isOutboundDone()) {
      engine.closeOutbound();
      queueMessages();
    }
    if (hasUnsent() || plain.isEmpty()) {
      unsent.copyToBuffer(wire);
      return 0;
    }
    var parts = new ArrayList<ByteBuffer>();
    plain.getByteBuffers().forEach(parts::add);
    var sources = parts.toArray(ByteBuffer[]::new);
    var record = BUFFERS.get().record;
    int taken = 0;
    do {
      taken += engine.wrap(sources, record.clear()).bytesConsumed();
      wire.put(record.flip());
    } while (record.limit() > 0 && taken < plain.size() && wire.position() < BATCH_BYTES);
    return taken;
  }

  /** Keeps what the socket has left in the buffer. */
  void written(ByteBuffer wire) {
    unsent = hasUnsent() ? unsent.drop(wire.position()) : ByteString.fromByteBuffer(wire);
  }

  int unsentBytes() {
    return unsent.size();
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  boolean hasInputEnded() {
    return engine.isInboundDone();
  }

  /** Whether the closing alert has been sent. Before TLS 1.3, the client's causes it too. */
  boolean hasOutputEnded() {
    return !hasUnsent() && engine.isOutboundDone();
  }

  /** Tells the client that nothing follows, if the socket has room. */
  void close(SocketChannel socket) {
    engine.closeOutbound();
    alert(socket);
  }

  /** After a failure, tells the client why, if the socket has room. */
  void alert(SocketChannel socket) {
    try {
      queueMessages();
      socket.write(unsent.asByteBuffer());
    } catch (IOException again) {
      LOG.trace("cannot send an alert", again);
    }
  }
}
