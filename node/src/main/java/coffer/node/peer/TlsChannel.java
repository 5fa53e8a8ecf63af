package coffer.node.peer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * TLS 1.3 on a blocking socket. Unlike an {@code SSLSocket}, it moves several records with each
 * system call, and decrypts long bodies straight into their arrays. One thread may read while
 * another writes; closing the socket ends their waits.
 */
final class TlsChannel extends InputStream {
  /** Room for one record, encrypted or not. */
  private static final int RECORD_BYTES = 17 * 1024;

  private static final int READ_BYTES = 4 * RECORD_BYTES;

  /** Each write wakes the other node. */
  private static final int BATCH_BYTES = 17 * RECORD_BYTES;

  /** As many as long bodies were ever sent at the same time, the last one used first. */
  private static final Deque<ByteBuffer> SPARE_BATCHES = new ConcurrentLinkedDeque<>();

  private final SocketChannel socket;
  private final SSLEngine engine;

  /** Unlike the channel, it obeys the socket's timeout. */
  private final InputStream wire;

  // In the heap, where the JDK's ciphers are fastest.
  private final ByteBuffer received = ByteBuffer.allocate(READ_BYTES).flip();
  private final ByteBuffer plain = ByteBuffer.allocate(RECORD_BYTES).flip();
  private final ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);

  /**
   * @param engine new, or one that has consumed all that was read from the socket
   */
  TlsChannel(SocketChannel socket, SSLEngine engine) throws IOException {
    this.socket = socket;
    this.engine = engine;
    wire = socket.socket().getInputStream();
  }

  void handshake() throws IOException {
    engine.beginHandshake();
    while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
      if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
        send(encrypt(ByteBuffer.allocate(0)));
      } else if (!decryptAhead() && !receive()) {
        throw new EOFException("the connection ended in the TLS handshake");
      }
    }
  }

  /** Sends a message; a short one takes a single record. */
  void write(byte[] head, byte[] body) throws IOException {
    var parts = new ByteBuffer[] {ByteBuffer.wrap(head), ByteBuffer.wrap(body)};
    if (body.length < RECORD_BYTES) {
      while (parts[0].hasRemaining() || parts[1].hasRemaining()) {
        send(encrypt(parts));
      }
      return;
    }
    var spare = SPARE_BATCHES.poll();
    var batch = spare == null ? ByteBuffer.allocateDirect(BATCH_BYTES) : spare;
    try {
      while (parts[1].hasRemaining()) {
        batch.clear();
        while (parts[1].hasRemaining() && batch.remaining() >= RECORD_BYTES) {
          batch.put(encrypt(parts));
        }
        send(batch.flip());
      }
    } finally {
      SPARE_BATCHES.push(batch);
    }
  }

  /** The next record, which may be a message of the engine itself. */
  private ByteBuffer encrypt(ByteBuffer... parts) throws SSLException {
    if (engine.wrap(parts, record.clear()).getStatus() != Status.OK) {
      throw new SSLException("the TLS connection is closed");
    }
    return record.flip();
  }

  private void send(ByteBuffer records) throws IOException {
    while (records.hasRemaining()) {
      socket.write(records);
    }
  }

  @Override
  public int read() throws IOException {
    return awaitInput() ? plain.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    var target = ByteBuffer.wrap(into, offset, length);
    while (!plain.hasRemaining() && target.remaining() >= RECORD_BYTES) {
      if (!decrypt(target) && (target.position() > offset || !receive())) {
        break;
      }
    }
    if (target.position() > offset || length == 0) {
      return target.position() - offset;
    }
    if (!awaitInput()) {
      return -1;
    }
    int count = Math.min(length, plain.remaining());
    plain.get(into, offset, count);
    return count;
  }

  /** Fills the array, and returns it. */
  byte[] readFully(byte[] body) throws IOException {
    if (readNBytes(body, 0, body.length) < body.length) {
      throw new EOFException("truncated body");
    }
    return body;
  }

  /** Waits until there is something to read; false at the end of the connection. */
  boolean awaitInput() throws IOException {
    while (!plain.hasRemaining()) {
      if (!decryptAhead() && !receive()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether the other side has neither closed the connection nor sent anything but messages of TLS
   * itself, such as session tickets. Does not wait; no other thread may use the channel meanwhile.
   */
  boolean isSilent() throws IOException {
    socket.configureBlocking(false);
    int count = socket.read(received.compact());
    received.flip();
    socket.configureBlocking(true);
    while (!plain.hasRemaining()) {
      if (!decryptAhead()) {
        return count >= 0 && !engine.isInboundDone();
      }
    }
    return false;
  }

  private boolean decryptAhead() throws SSLException {
    try {
      return decrypt(plain.clear());
    } finally {
      plain.flip();
    }
  }

  /** Takes the next record; false if it has not arrived whole, or if none can follow. */
  private boolean decrypt(ByteBuffer into) throws SSLException {
    if (!received.hasRemaining()) {
      return false;
    }
    var result = engine.unwrap(received, into);
    if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
      for (var task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
        task.run();
      }
    }
    return switch (result.getStatus()) {
      case OK -> true;
      case BUFFER_UNDERFLOW, CLOSED -> false;
      case BUFFER_OVERFLOW -> throw new SSLException("a TLS record is too long");
    };
  }

  /** Waits for more records; false at the end of the connection. */
  private boolean receive() throws IOException {
    if (engine.isInboundDone()) {
      return false;
    }
    int kept = received.compact().flip().limit();
    int count = wire.read(received.array(), kept, READ_BYTES - kept);
    received.limit(kept + Math.max(count, 0));
    return count > 0;
  }
}
