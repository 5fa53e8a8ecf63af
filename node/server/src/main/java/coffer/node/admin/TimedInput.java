package coffer.node.admin;

import coffer.stage.Timeouts;
import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The input of a Unix domain socket, which has no timeout of its own. A late read ends it. */
final class TimedInput extends FilterInputStream {
  private final SocketChannel socket;
  private final Duration waitMax;

  TimedInput(SocketChannel socket, Duration waitMax) {
    super(Channels.newInputStream(socket));
    this.socket = socket;
    this.waitMax = waitMax;
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    var read = new CompletableFuture<Void>();
    Timeouts.SHARED.unless(read, waitMax.toNanos(), this::abort);
    try {
      return in.read(into, offset, length);
    } catch (AsynchronousCloseException late) {
      throw new IOException("nothing arrived for " + waitMax.toSeconds() + " s", late);
    } finally {
      read.complete(null);
    }
  }

  private void abort() {
    try {
      socket.close();
    } catch (IOException dropped) {
      // Nobody uses this connection again.
    }
  }
}
