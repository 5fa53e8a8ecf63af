package coffer.http.server.socket;

import coffer.store.HeapShare;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.SubscriptionWithCancelException.NonFailureCancellation;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection as a stream stage: it writes what it gets and emits what it reads, on the stream's
 * own thread, and involves the selector only when the socket is empty or full. It can be
 * materialized once.
 *
 * <p>The end of its input closes the connection after the last write, see {@link LingeringClose}; a
 * failure on either side resets it, unless the kernel has all responses, which a reset would
 * discard. A connection on which no byte moves for too long ends in the same way. When the client
 * has closed its side, the output ends and writing goes on. To notice that without demand, the
 * stage reads once ahead.
 *
 * <p>With {@link TlsRecords}, its elements are plaintext. If the client sends a {@link PlainProbe}
 * in place of a handshake, the stage emits only that, and writes without TLS.
 */
public final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {
  private static final Logger LOG = LoggerFactory.getLogger(SocketStage.class);

  /** After so many bytes a fast download gives its thread to other connections. */
  private static final int ROW_BYTES_MAX = 2 << 20;

  /**
   * The bytes for a socket that is full after this time count against the budget of stalled
   * connections.
   */
  private static final Duration STALL_TIME = Duration.ofMillis(250);

  private static final AtomicLong STALLED_BYTES_LEFT =
      new AtomicLong(HeapShare.ofStalledResponses(Runtime.getRuntime().maxMemory()));

  private static final int CHECKS_PER_IDLE_TIME = 12;

  /** After a longer wait, a client that has closed its side is taken to have given up. */
  static final Duration LATE = Duration.ofMillis(250);

  /** The kernel copies from and to memory outside the heap; no connection keeps any. */
  private static final ThreadLocal<ByteBuffer> PASSAGE =
      ThreadLocal.withInitial(
          () -> ByteBuffer.allocateDirect(Math.max(SendWindow.BYTES_MAX, ReadSize.BYTES_MAX)));

  private final Inlet<ByteString> in = Inlet.create("Socket.write");
  private final Outlet<ByteString> out = Outlet.create("Socket.read");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final SocketSelector selector;
  private final SocketChannel socket;
  private final ByteString prefix;
  private final long queuedNanos;
  private final ReadSize readSize = new ReadSize();
  private final Duration idleTime;
  private final SendWindow window = new SendWindow(STALLED_BYTES_LEFT, System::nanoTime);
  private final CompletableFuture<Done> draining = new CompletableFuture<>();
  private final CompletableFuture<Throwable> aborting = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private SendListener listener = SendListener.NONE;
  private @Nullable TlsRecords tls;

  SocketStage(SocketSelector selector, AcceptQueue.Waiting accepted, Duration idleTime) {
    this.idleTime = idleTime;
    this.selector = selector;
    this.socket = accepted.socket;
    this.prefix = accepted.prefix;
    this.queuedNanos = System.nanoTime() - accepted.since;
  }

  /**
   * Makes it the server's side of a TLS connection; call before it is materialized.
   *
   * @return the session, once the stage has emitted bytes
   */
  public Supplier<SSLSession> secure(SSLContext context) {
    tls = new TlsRecords(context, prefix);
    return tls::session;
  }

  /** None with TLS, where the request is sent only after the handshake. */
  public QueueTime queueTime() {
    return tls == null ? new QueueTime(queuedNanos) : QueueTime.NONE;
  }

  /** Sets the listener; call before the stage is materialized. */
  public void reportTo(SendListener responses) {
    listener = responses;
  }

  /** Closes the connection as soon as its listener is idle. Any thread may call it. */
  public void closeWhenIdle() {
    draining.complete(Done.done());
  }

  /** Ends the connection now. Any thread may call it. */
  public void abort(String reason) {
    aborting.complete(new StreamTcpException(reason));
  }

  /** Completes when nothing more is read or written. */
  public CompletionStage<Void> closed() {
    return closed;
  }

  public SendWindow window() {
    return window;
  }

  public ReadSize readSize() {
    return readSize;
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {
    private static final String IDLE = "idle";
    private static final String STALL = "stall";

    private @Nullable SelectionKey key;
    private SocketOutput output = new SocketOutput(socket, tls, window, listener);
    private @Nullable ByteString ahead = prefix.isEmpty() || tls != null ? null : prefix;

    /** Whether the socket probably has more, so that trying is cheaper than asking the selector. */
    private boolean flowing = !prefix.isEmpty();

    /** Bytes written since the selector was last asked. */
    private int writtenInRow;

    /** Whether the client has closed its side, or the connection is reset. */
    private boolean inputEnded;

    private boolean closesWhenIdle;

    /** Whether the port has TLS, and the client's first bytes have not been looked at. */
    private boolean mayBeProbe = tls != null;

    private boolean discardsInput;

    /** The number of checks since a byte was last read or written. */
    private int idleChecks;

    /** Whether the connection was served {@linkplain #LATE late}, and has got no response yet. */
    private boolean late = queuedNanos >= LATE.toNanos();

    private Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              output.offer(grab(in));
              if (writtenInRow >= ROW_BYTES_MAX && output.isPending()) {
                awaitRoom();
              } else {
                write();
              }
            }

            @Override
            public void onUpstreamFinish() {
              write();
            }

            @Override
            public void onUpstreamFailure(Throwable cause) {
              reset(cause);
            }

            @Override
            public void onPull() {
              if (ahead != null) {
                pass(ahead);
              } else if (flowing || readSize.bytes() > ReadSize.USUAL_BYTES) {
                read();
              } else {
                await(SelectionKey.OP_READ);
              }
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
              ahead = null;
              if (!(cause instanceof NonFailureCancellation)) {
                reset(cause);
              } else if (!output.isPending() && !listener.isSending()) {
                close();
                completeStage();
              }
            }
          });
    }

    @Override
    public void preStart() {
      setKeepGoing(true);
      scheduleOnce(IDLE, idleTime.dividedBy(CHECKS_PER_IDLE_TIME));
      draining.thenAccept(createAsyncCallback((Done _) -> drain())::invoke);
      aborting.thenAccept(createAsyncCallback((Throwable cause) -> reset(cause))::invoke);
      var ready = createAsyncCallback((Integer operations) -> onReady(operations));
      try {
        key = selector.register(socket, ready::invoke);
        if (late && ahead != null) {
          // The queue may have read the whole request.
          var next = ByteBuffer.allocate(1);
          readUnlessClientLeft(next);
          ahead = prefix.concat(ByteString.fromByteBuffer(next.flip()));
        }
        pull(in);
      } catch (IOException failed) {
        broken(failed);
      }
    }

    /** The request of a client that gave up could overwrite what it has written since. */
    private void readUnlessClientLeft(ByteBuffer into) throws IOException {
      if (socket.read(into) < 0) {
        throw new EOFException("the client left while it was waiting");
      }
    }

    private void await(int operation) {
      selector.await(Objects.requireNonNull(key), operation);
    }

    private void onReady(int operations) {
      writtenInRow = 0;
      if ((operations & SelectionKey.OP_WRITE) != 0 && output.isPending()) {
        write();
      }
      if ((operations & SelectionKey.OP_READ) != 0 && ahead == null && !isClosed(out)) {
        read();
      }
    }

    private void read() {
      int wanted = isAvailable(out) ? readSize.bytes() : ReadSize.USUAL_BYTES;
      var passage = PASSAGE.get().clear().limit(wanted);
      int count;
      try {
        count = socket.read(passage);
        if (late && count > 0) {
          readUnlessClientLeft(passage);
          count = passage.position();
        }
      } catch (IOException failed) {
        broken(failed);
        return;
      }
      flowing = count == wanted;
      idleChecks = count > 0 ? 0 : idleChecks;
      if (count < 0) {
        inputEnded = true;
        complete(out);
      } else if (discardsInput) {
        received(ByteString.emptyByteString());
      } else if (tls == null) {
        received(ByteString.fromByteBuffer(passage.flip()));
      } else if (!mayBeProbe || !takesProbe(passage.duplicate().flip())) {
        decrypt(tls, passage.flip());
      }
    }

    private boolean takesProbe(ByteBuffer wire) {
      wire.limit(Math.min(wire.limit(), PlainProbe.LINE_BYTES_MAX));
      var first = prefix.concat(ByteString.fromByteBuffer(wire));
      mayBeProbe = first.isEmpty();
      var probe = PlainProbe.requestFor(first);
      if (probe.isPresent()) {
        tls = null;
        output = new SocketOutput(socket, null, window, listener);
        discardsInput = true;
        received(probe.get());
      }
      return probe.isPresent();
    }

    private void decrypt(TlsRecords records, ByteBuffer wire) {
      try {
        received(records.decrypt(wire));
      } catch (SSLException broken) {
        LOG.debug("a TLS connection failed: {}", broken.getMessage());
        records.alert(socket);
        completeStage();
        return;
      }
      if (output.isPending()) {
        write();
      }
    }

    private void received(ByteString bytes) {
      if (bytes.isEmpty()) {
        awaitInput(true);
      } else if (isAvailable(out)) {
        pass(bytes);
      } else {
        ahead = bytes;
      }
    }

    private void pass(ByteString bytes) {
      ahead = null;
      push(out, bytes);
      awaitInput(!flowing && readSize.bytes() == ReadSize.USUAL_BYTES);
    }

    private void awaitInput(boolean bySelector) {
      if (tls != null && tls.hasInputEnded()) {
        complete(out);
      } else if (bySelector) {
        await(SelectionKey.OP_READ);
      }
    }

    private void write() {
      late = false;
      try {
        int count;
        do {
          var passage = PASSAGE.get().clear().limit(SendWindow.BYTES_MAX);
          count = output.write(passage, /* last= */ isClosed(in));
          writtenInRow += count;
          idleChecks = count > 0 ? 0 : idleChecks;
          if (passage.hasRemaining() || (writtenInRow >= ROW_BYTES_MAX && output.isPending())) {
            awaitRoom();
            break;
          }
        } while (count > 0);
      } catch (IOException failed) {
        broken(failed);
        return;
      }
      if (!output.isPending()) {
        afterWrite();
      }
    }

    private void awaitRoom() {
      await(SelectionKey.OP_WRITE);
      if (!isTimerActive(STALL)) {
        scheduleOnce(STALL, STALL_TIME);
      }
    }

    private void afterWrite() {
      if (isClosed(in) || (tls != null && tls.hasOutputEnded())) {
        completeStage();
      } else if (closesWhenIdle && listener.isIdle()) {
        // Pekko HTTP's cancellations are delayed, and a new request must not begin meanwhile.
        if (tls != null) {
          tls.close(socket);
        }
        close();
        completeStage();
      } else if (!hasBeenPulled(in)) {
        pull(in);
      }
    }

    private void drain() {
      closesWhenIdle = true;
      if (!closed.isDone() && !output.isPending()) {
        afterWrite();
      }
    }

    @Override
    public void onTimer(Object timer) {
      if (closed.isDone()) {
        return;
      }
      if (timer.equals(STALL)) {
        output.stall();
      } else {
        checkIdle();
      }
    }

    /**
     * The selector reports room only when much of the socket's buffer is free, which takes a slow
     * client minutes. A write shows whether the client has taken anything at all.
     */
    private void checkIdle() {
      if (output.isPending()) {
        write();
      }
      scheduleOnce(IDLE, idleTime.dividedBy(CHECKS_PER_IDLE_TIME));
      if (++idleChecks <= CHECKS_PER_IDLE_TIME) {
        return;
      }
      if (!isClosed(out) && isAvailable(out) && listener.timedOut()) {
        // The end of the input fails the request's body. Its error gets the same time again.
        complete(out);
        idleChecks = 0;
      } else {
        reset(new StreamTcpException("no byte has moved for " + idleTime.toSeconds() + " s"));
      }
    }

    private void broken(IOException cause) {
      reset(new StreamTcpException("the connection broke: " + cause.getMessage()));
    }

    private void reset(Throwable cause) {
      try {
        if (!listener.isIdle()) {
          socket.setOption(StandardSocketOptions.SO_LINGER, 0);
        }
      } catch (IOException gone) {
        LOG.trace("cannot reset a connection", gone);
      }
      inputEnded = true;
      close();
      failStage(cause);
    }

    @Override
    public void postStop() {
      close();
    }

    /**
     * Also called ahead of {@link #postStop}, which waits for Pekko HTTP's delayed cancellation.
     */
    private void close() {
      ahead = null;
      if (closed.isDone()) {
        return;
      }
      output.endElement();
      if (inputEnded || key == null) {
        selector.close(socket);
      } else {
        selector.lingering().close(socket, key);
      }
      listener.closed();
      closed.complete(null);
    }
  }
}
