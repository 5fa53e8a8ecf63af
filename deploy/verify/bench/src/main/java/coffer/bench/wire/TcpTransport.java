package coffer.bench.wire;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.SocketChannel;

/**
 * A transport without TLS. The kernel copies directly from and to the buffers; a {@link
 * java.net.Socket} with a timeout would need three system calls and another copy per read.
 */
public final class TcpTransport implements Transport {
  private static final long NOT_WAITING = 0;

  private final SocketChannel channel;
  private final ReadTimeouts timeouts;
  private volatile long waitingSince = NOT_WAITING;

  /** Wraps an open connection. */
  public TcpTransport(SocketChannel channel) throws IOException {
    this(channel, ReadTimeouts.DEFAULT);
  }

  TcpTransport(SocketChannel channel, ReadTimeouts timeouts) throws IOException {
    this.channel = channel;
    this.timeouts = timeouts;
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    timeouts.watch(this);
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocateDirect(bytes);
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    waitingSince = Math.max(1, System.nanoTime());
    try {
      return channel.read(into);
    } catch (AsynchronousCloseException cut) {
      throw new IOException("the server said nothing for " + timeouts.limit().toSeconds() + " s");
    } finally {
      waitingSince = NOT_WAITING;
    }
  }

  @Override
  public void write(ByteBuffer... pieces) throws IOException {
    var last = pieces[pieces.length - 1];
    try {
      while (last.hasRemaining()) {
        waitingSince = Math.max(1, System.nanoTime());
        channel.write(pieces);
      }
    } finally {
      waitingSince = NOT_WAITING;
    }
  }

  /** Whether a read or write has been waiting for this time. */
  boolean silentFor(long nanos) {
    long since = waitingSince;
    return since != NOT_WAITING && System.nanoTime() - since > nanos;
  }

  @Override
  public void close() throws IOException {
    timeouts.forget(this);
    channel.close();
  }
}
