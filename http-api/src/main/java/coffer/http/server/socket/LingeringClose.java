package coffer.http.server.socket;

import coffer.stage.Timeouts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The close of connections whose clients may still be sending, in stages (RFC 9112, 9.6): output
 * ends at once, and input is discarded while it flows. A plain close would answer such input with a
 * reset, and a client that is busy with a refused upload would miss the refusal: nginx then answers
 * 502. Thread-safe.
 */
final class LingeringClose {
  private static final Duration PERIOD = Duration.ofSeconds(2);
  private static final int BYTES_PER_PERIOD_MIN = 64 << 10;

  /** An overloaded node refuses many uploads at once, and needs seconds to take them all. */
  private static final Duration TIME_MAX = Duration.ofSeconds(20);

  private static final int READS_PER_TURN = 16;
  private static final int BYTES_MAX = 64 << 20;

  /** These sockets are beyond the limit of connections. More are closed at once. */
  private static final int SOCKETS_MAX = 1024;

  private final SocketSelector selector;
  private final Semaphore places = new Semaphore(SOCKETS_MAX);

  /** Nobody reads its bytes, so threads may share them. */
  private final ByteBuffer discarded = ByteBuffer.allocateDirect(BYTES_PER_PERIOD_MIN);

  LingeringClose(SocketSelector selector) {
    this.selector = selector;
  }

  /** Takes a socket over from its owner. */
  void close(SocketChannel socket, SelectionKey key) {
    if (!places.tryAcquire()) {
      selector.close(socket);
      return;
    }
    var ended = new CompletableFuture<Void>();
    ended.thenRun(
        () -> {
          selector.close(socket);
          places.release();
        });
    try {
      socket.shutdownOutput();
    } catch (IOException gone) {
      ended.complete(null);
      return;
    }
    var discarding = new Discarding(socket, key, ended);
    Timeouts.SHARED.unless(ended, TIME_MAX.toNanos(), () -> ended.complete(null));
    discarding.endIfSlow(1);
    key.attach(discarding);
    selector.await(key, SelectionKey.OP_READ);
  }

  private final class Discarding implements SocketSelector.Owner {
    private final SocketChannel socket;
    private final SelectionKey key;
    private final CompletableFuture<Void> ended;

    private final AtomicInteger bytes = new AtomicInteger();

    private Discarding(SocketChannel socket, SelectionKey key, CompletableFuture<Void> ended) {
      this.socket = socket;
      this.key = key;
      this.ended = ended;
    }

    /** Goes by the average, since a busy client pauses for seconds within an upload. */
    private void endIfSlow(int periods) {
      Timeouts.SHARED.unless(
          ended,
          PERIOD.toNanos(),
          () -> {
            // On a busy node, the selector may not have come to this socket in all that time.
            discard(1);
            if (bytes.get() < periods * BYTES_PER_PERIOD_MIN) {
              ended.complete(null);
            } else {
              endIfSlow(periods + 1);
            }
          });
    }

    @Override
    public void ready(int operations) {
      discard(READS_PER_TURN);
    }

    private void discard(int readsMax) {
      try {
        int count = 1;
        for (int reads = 0; reads < readsMax && count > 0; reads++) {
          count = socket.read(discarded.duplicate());
          bytes.addAndGet(count);
        }
        if (count < 0 || bytes.get() > BYTES_MAX) {
          ended.complete(null);
        } else {
          selector.await(key, SelectionKey.OP_READ);
        }
      } catch (IOException gone) {
        ended.complete(null);
      }
    }
  }
}
