package coffer.lab.gateway;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * One end of a TCP connection with the bytes that have arrived and are not yet passed on. One
 * thread reads and one writes at a time.
 */
final class Wire implements AutoCloseable {
  private static final int BUFFER_BYTES = 128 << 10;

  private final SocketChannel channel;
  // Ready to be read from: position to limit are the bytes not yet passed on.
  private final ByteBuffer arrived = ByteBuffer.allocateDirect(BUFFER_BYTES).flip();
  private volatile boolean ended;

  Wire(SocketChannel channel) throws IOException {
    this.channel = channel;
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
  }

  /**
   * @param source the local address; empty for the system's choice
   */
  static Wire to(InetSocketAddress address, Optional<String> source) throws IOException {
    var channel = SocketChannel.open();
    try {
      if (source.isPresent()) {
        channel.bind(new InetSocketAddress(source.get(), 0));
      }
      channel.connect(address);
      return new Wire(channel);
    } catch (IOException refused) {
      channel.close();
      throw refused;
    }
  }

  ByteBuffer arrived() {
    return arrived;
  }

  /** Waits for more bytes. Returns false at the end of the stream. */
  boolean fill() throws IOException {
    if (!arrived.hasRemaining()) {
      arrived.clear();
    } else {
      arrived.compact();
    }
    int read = -1;
    try {
      read = channel.read(arrived);
    } finally {
      arrived.flip();
      ended |= read < 0;
    }
    return read >= 0;
  }

  /** Waits until there is at least one byte. */
  void require() throws IOException {
    while (!arrived.hasRemaining()) {
      if (!fill()) {
        throw new EOFException("the peer closed the connection");
      }
    }
  }

  /** Whether reading or writing found the connection closed. */
  boolean ended() {
    return ended;
  }

  boolean isFull() {
    return arrived.remaining() == arrived.capacity();
  }

  /** Forgets what has arrived and is not yet passed on. */
  void drop() {
    arrived.position(arrived.limit());
  }

  void write(ByteBuffer bytes) throws IOException {
    boolean written = false;
    try {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      written = true;
    } finally {
      ended |= !written;
    }
  }

  /**
   * Whether the peer has closed the connection. Keeps what has arrived meanwhile; with a full
   * buffer the answer is false.
   */
  boolean isClosedByPeer() {
    if (isFull()) {
      return false;
    }
    try {
      channel.configureBlocking(false);
      try {
        return !fill();
      } finally {
        channel.configureBlocking(true);
      }
    } catch (IOException reset) {
      return true;
    }
  }

  /** Closes the connection so that the peer sees "connection reset". */
  void reset() {
    resetOnClose();
    close();
  }

  /** Makes the peer see "connection reset" when the connection is closed. */
  void resetOnClose() {
    try {
      channel.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException closed) {
      // Already closed.
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException closed) {
      // Already closed.
    }
  }
}
