package coffer.http.server.socket;

import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait for sockets, in turns that are tasks of an executor: each waits until some sockets are
 * ready, tells their owners, and submits the next turn. Thread-safe.
 */
public final class SocketSelector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SocketSelector.class);

  /** The owner of a socket. */
  @FunctionalInterface
  interface Owner {
    /**
     * Called once for each {@link #await}, within a turn; must not block.
     *
     * @param operations bits of {@link SelectionKey}
     */
    void ready(int operations);
  }

  private final Selector selector;
  private final Executor turns;

  /** Set while a turn may block. Between turns, nobody needs to wake the selector. */
  private final AtomicBoolean selecting = new AtomicBoolean();

  private final Queue<CompletableFuture<Void>> releases = new ConcurrentLinkedQueue<>();

  private final LingeringClose lingering = new LingeringClose(this);

  private SocketSelector(Selector selector, Executor turns) {
    this.selector = selector;
    this.turns = turns;
  }

  /**
   * Starts the first turn.
   *
   * @param turns may be blocked for any time
   */
  public static SocketSelector start(Executor turns) {
    try {
      var started = new SocketSelector(Selector.open(), turns);
      turns.execute(started::turn);
      return started;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Makes a socket non-blocking, and known to this selector. */
  SelectionKey register(SelectableChannel socket, Owner owner) throws IOException {
    return socket.configureBlocking(false).register(selector, 0, owner);
  }

  /** Asks for one call of the owner when the socket is ready, unless it is closed. */
  void await(SelectionKey key, int operation) {
    try {
      if ((key.interestOpsOr(operation) & operation) == 0) {
        wake();
      }
    } catch (CancelledKeyException closed) {
      LOG.trace("no wait for a closed socket", closed);
    }
  }

  /** Closes a socket. Its descriptor, and with it the port, is released by the next turn. */
  void close(SelectableChannel socket) {
    try {
      socket.close();
    } catch (IOException failed) {
      LOG.debug("cannot close a socket: {}", Reason.of(failed));
    }
    wake();
  }

  LingeringClose lingering() {
    return lingering;
  }

  /** Completes when the descriptors of all sockets that were closed before are released. */
  CompletionStage<Void> released() {
    var released = new CompletableFuture<Void>();
    releases.add(released);
    wake();
    if (!selector.isOpen()) {
      released.complete(null);
    }
    return released;
  }

  private void wake() {
    if (selecting.get() && selecting.compareAndSet(true, false)) {
      selector.wakeup();
    }
  }

  private void turn() {
    try {
      select();
      tellOwners();
    } catch (ClosedSelectorException closed) {
      releases.forEach(released -> released.complete(null));
      return;
    } catch (IOException | RuntimeException failed) {
      LOG.error("cannot wait for sockets", failed);
    }
    turns.execute(this::turn);
  }

  private void select() throws IOException {
    selecting.set(true);
    var released = releases.peek();
    if (released == null) {
      selector.select();
    } else {
      selector.selectNow();
      releases.remove().complete(null);
    }
    selecting.set(false);
  }

  private void tellOwners() {
    for (var keys = selector.selectedKeys().iterator(); keys.hasNext(); ) {
      var key = keys.next();
      keys.remove();
      try {
        int ready = key.readyOps();
        // The kernel is told only if the owner has not asked again before the next turn.
        key.interestOpsAnd(~ready);
        ((Owner) key.attachment()).ready(ready);
      } catch (CancelledKeyException closed) {
        LOG.trace("a ready socket was closed", closed);
      }
    }
  }

  /** Closes all sockets, and ends the turns. */
  @Override
  public void close() {
    try (selector) {
      List.copyOf(selector.keys()).forEach(key -> close(key.channel()));
    } catch (IOException | ClosedSelectorException failed) {
      LOG.debug("cannot close the selector: {}", Reason.of(failed));
    }
  }
}
