package coffer.node.peer;

import static coffer.node.peer.Records.RECORD_BYTES;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * TLS 1.3 on a blocking socket. Unlike an {@code SSLSocket}, it moves several records with each
 * system call, and decrypts long bodies straight into their arrays. One thread may read while
 * another writes; closing the socket ends their waits.
 */
final class TlsChannel extends InputStream {
  /** A write takes up to 17 records, because each one wakes the other node. */
  private static final SpareBuffers BATCHES = new SpareBuffers(18 * RECORD_BYTES);

  private static final SpareBuffers SHORT_BATCHES = new SpareBuffers(2 * RECORD_BYTES);

  private final SocketChannel socket;
  private final SSLEngine engine;
  private final Records records;
  private final ByteBuffer plain = ByteBuffer.allocate(RECORD_BYTES).flip();

  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong received = new AtomicLong();

  /**
   * @param engine new, or one that has consumed all that was read from the socket
   * @param isNative whether the engine is BoringSSL's
   */
  TlsChannel(SocketChannel socket, SSLEngine engine, boolean isNative) throws IOException {
    this.socket = socket;
    this.engine = engine;
    records = isNative ? new NativeRecords(socket, engine) : new HeapRecords(socket, engine);
  }

  void handshake() throws IOException {
    engine.beginHandshake();
    boolean sendsMore = false;
    while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
      if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
        runTasks();
      } else if (sendsMore || engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
        // After its alert, BoringSSL asks for one more call, in which it reports the failure.
        sendsMore = send(SHORT_BATCHES, ByteBuffer.allocate(0)) == HandshakeStatus.NEED_WRAP;
      } else if (!decryptAhead() && !receive()) {
        throw new EOFException("the connection ended in the TLS handshake");
      }
    }
    if (!socket.isOpen()) {
      // An engine that was freed meanwhile is not handshaking either.
      throw new ClosedChannelException();
    }
  }

  /** How many bytes the more used of the keys for the two directions has protected. */
  long bytesUnderOneKey() {
    return Math.max(sent.get(), received.get());
  }

  private void runTasks() {
    for (var task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
      task.run();
    }
  }

  /** Sends a message; a short one takes a single record. */
  void write(byte[] head, byte[] body) throws IOException {
    var parts = new ByteBuffer[] {ByteBuffer.wrap(head), ByteBuffer.wrap(body)};
    while (parts[0].hasRemaining() || parts[1].hasRemaining()) {
      send(body.length < RECORD_BYTES ? SHORT_BATCHES : BATCHES, parts);
    }
  }

  /** Sends one batch of records, and returns what the engine needs next. */
  private HandshakeStatus send(SpareBuffers batches, ByteBuffer... parts) throws IOException {
    var batch = batches.take();
    try {
      SSLEngineResult result;
      do {
        result = records.encrypt(parts, batch);
        if (result.getStatus() != Status.OK) {
          throw new SSLException("the TLS connection is closed");
        }
      } while (parts[parts.length - 1].hasRemaining() && batch.remaining() >= 2 * RECORD_BYTES);
      batch.flip();
      sent.addAndGet(batch.remaining());
      while (batch.hasRemaining()) {
        socket.write(batch);
      }
      return result.getHandshakeStatus();
    } finally {
      batches.give(batch);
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
    int count = records.receive();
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
    if (!records.hasReceived()) {
      return false;
    }
    int before = into.position();
    var result = records.decrypt(into);
    received.addAndGet(into.position() - before);
    if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
      runTasks();
    }
    return switch (result.getStatus()) {
      case OK -> true;
      case BUFFER_UNDERFLOW, CLOSED -> false;
      case BUFFER_OVERFLOW -> throw new SSLException("a TLS record is too long");
    };
  }

  /** Waits for more records; false at the end of the connection. */
  private boolean receive() throws IOException {
    return !engine.isInboundDone() && records.receive() > 0;
  }
}
