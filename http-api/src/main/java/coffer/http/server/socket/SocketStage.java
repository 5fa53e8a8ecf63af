package coffer.http.server.socket;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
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
 * failure on either side resets it. When the client has closed its side, the output ends and
 * writing goes on. To notice that without demand, the stage reads once ahead.
 *
 * <p>With {@link TlsRecords}, its elements are plaintext.
 */
public final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {
  private static final Logger LOG = LoggerFactory.getLogger(SocketStage.class);

  /** Each write wakes the reader: with half of this, large downloads are a tenth slower. */
  private static final int WRITE_BYTES = 512 * 1024;

  /** After so many bytes a fast download gives its thread to other connections. */
  private static final int ROW_BYTES_MAX = 2 << 20;

  /** How long the last write waits for a client that takes none of it. */
  private static final Duration LINGER_MAX = Duration.ofMinutes(2);

  /** After a longer wait, a client that has closed its side is taken to have given up. */
  static final Duration LATE = Duration.ofMillis(250);

  /** The kernel copies from and to memory outside the heap; no connection keeps any. */
  private static final ThreadLocal<ByteBuffer> PASSAGE =
      ThreadLocal.withInitial(
          () -> ByteBuffer.allocateDirect(Math.max(WRITE_BYTES, ReadSize.BYTES_MAX)));

  private final Inlet<ByteString> in = Inlet.create("Socket.write");
  private final Outlet<ByteString> out = Outlet.create("Socket.read");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final SocketSelector selector;
  private final SocketChannel socket;
  private final ByteString prefix;
  private final long queuedNanos;
  private final ReadSize readSize = new ReadSize();
  private @Nullable TlsRecords tls;

  SocketStage(SocketSelector selector, AcceptQueue.Waiting accepted) {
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
    private static final String LINGER = "linger";

    private @Nullable SelectionKey key;
    private ByteString unwritten = ByteString.emptyByteString();
    private @Nullable ByteString ahead = prefix.isEmpty() || tls != null ? null : prefix;

    /** Whether the socket probably has more, so that trying is cheaper than asking the selector. */
    private boolean flowing = !prefix.isEmpty();

    /** Bytes written since the selector was last asked. */
    private int writtenInRow;

    /** Whether the client has closed its side, or the connection is reset. */
    private boolean inputEnded;

    private boolean closed;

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
              unwritten = grab(in);
              if (writtenInRow >= ROW_BYTES_MAX && !unwritten.isEmpty()) {
                await(SelectionKey.OP_WRITE);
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
              } else if (!hasOutput()) {
                close();
                completeStage();
              }
            }
          });
    }

    @Override
    public void preStart() {
      setKeepGoing(true);
      var ready = createAsyncCallback((Integer operations) -> onReady(operations));
      try {
        key = selector.register(socket, ready::invoke);
        pull(in);
      } catch (IOException failed) {
        broken(failed);
      }
    }

    private void await(int operation) {
      selector.await(Objects.requireNonNull(key), operation);
    }

    private void onReady(int operations) {
      writtenInRow = 0;
      if ((operations & SelectionKey.OP_WRITE) != 0 && hasOutput()) {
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
          // Its request could overwrite what the client has written since it gave up.
          if (socket.read(passage) < 0) {
            throw new EOFException("the client left while it was waiting");
          }
          count = passage.position();
        }
      } catch (IOException failed) {
        broken(failed);
        return;
      }
      flowing = count == wanted;
      if (count < 0) {
        inputEnded = true;
        complete(out);
      } else if (tls == null) {
        received(ByteString.fromByteBuffer(passage.flip()));
      } else {
        decrypt(tls, passage.flip());
      }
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
      if (hasOutput()) {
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

    private boolean hasOutput() {
      return !unwritten.isEmpty() || (tls != null && tls.hasUnsent());
    }

    private void write() {
      late = false;
      try {
        for (var passage = nextOutput(); passage.hasRemaining(); passage = nextOutput()) {
          int count = socket.write(passage);
          boolean full = passage.hasRemaining();
          if (tls == null) {
            unwritten = unwritten.drop(count);
          } else {
            tls.written(passage);
          }
          writtenInRow += count;
          if (full || (writtenInRow >= ROW_BYTES_MAX && !unwritten.isEmpty())) {
            await(SelectionKey.OP_WRITE);
            break;
          }
        }
      } catch (IOException failed) {
        broken(failed);
        return;
      }
      afterWrite();
    }

    /** The next bytes for the socket; none if there is nothing that can be sent now. */
    private ByteBuffer nextOutput() throws SSLException {
      var passage = PASSAGE.get().clear().limit(WRITE_BYTES);
      if (tls == null) {
        unwritten.copyToBuffer(passage);
      } else {
        unwritten = unwritten.drop(tls.encrypt(unwritten, /* last= */ isClosed(in), passage));
      }
      return passage.flip();
    }

    private void afterWrite() {
      if (tls != null && tls.hasOutputEnded()) {
        completeStage();
      } else if (hasOutput()) {
        if (isClosed(in)) {
          scheduleOnce(LINGER, LINGER_MAX);
        }
      } else if (isClosed(in)) {
        completeStage();
      } else if (!hasBeenPulled(in)) {
        pull(in);
      }
    }

    @Override
    public void onTimer(Object linger) {
      reset(new StreamTcpException("the client does not read the end of its response"));
    }

    private void broken(IOException cause) {
      reset(new StreamTcpException("the connection broke: " + cause.getMessage()));
    }

    private void reset(Throwable cause) {
      try {
        socket.setOption(StandardSocketOptions.SO_LINGER, 0);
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
      unwritten = ByteString.emptyByteString();
      ahead = null;
      if (closed) {
        return;
      }
      closed = true;
      if (inputEnded || key == null) {
        selector.close(socket);
      } else {
        selector.lingering().close(socket, key);
      }
    }
  }
}
