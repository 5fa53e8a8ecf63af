package coffer.http.server;

import coffer.http.server.socket.QueueTime;
import coffer.http.server.socket.ReadSize;
import coffer.http.server.socket.SocketAbort;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.http.impl.engine.server.HttpAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.TLSProtocol;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A stream stage in front of Pekko HTTP's parser that closes its gaps against denial of service.
 * The parser limits the size of each header but not their total, waits indefinitely for the end of
 * a head while data arrives, and handles pipelined requests recursively: thousands of them in one
 * read overflow the stack, and hundreds of incomplete heads fill the heap. Both end the process.
 * This stage limits the total size of a head and the time to receive it, passes data on in pieces
 * of a few requests, and limits the {@linkplain ReadBufferBudget memory} for data that has been
 * read but not requested. It also refuses requests whose body has no unambiguous length. Chunks of
 * any size are passed on as they arrive, by {@link ChunkedBody}.
 *
 * <p>Short bodies are buffered, if there is memory, and passed on together with their heads. A
 * complete request needs no stream for its body, and running one takes longer than all other work
 * for a few kilobytes.
 */
final class RequestLimits
    extends GraphStage<FlowShape<TLSProtocol.SslTlsInbound, TLSProtocol.SslTlsInbound>> {
  /** S3 allows 8 KiB of headers; the rest is for the request line, which has its own limit. */
  static final int HEAD_BYTES_MAX = 40 * 1024;

  /** Maximum number of requests passed to the parser at once. */
  static final int STOPS_MAX = 16;

  /** One request is at most so many pieces of a read: two of its head, and one of its body. */
  private static final int PIECES_PER_TURN = 3;

  /**
   * Further pieces wait behind other connections. A client that pipelines requests never waits for
   * its socket, and would keep a thread for thousands of them.
   */
  private static final Executor NEXT_TURN =
      CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS);

  /** Maximum size of a buffered body: one segment of plaintext and its aws-chunked framing. */
  static final int BUFFERED_BODY_BYTES_MAX = 68 * 1024;

  /**
   * Smaller amounts are not counted: even with the maximum number of connections their total is
   * small.
   */
  private static final int HELD_BYTES_MIN = 8 * 1024;

  /** A header that makes the parser respond with 400, after a complete line of a head. */
  private static final ByteString INVALID_LENGTH_HEADER =
      ByteString.fromString("Content-Length: invalid\r\n");

  private static final Duration HEAD_TIME_MAX = Duration.ofSeconds(20);

  /** A header that makes the parser respond with 431, after any part of a name or value. */
  private static final ByteString OVERSIZED_HEADER =
      ByteString.fromString(
          ":\r\nx-too-long: " + "x".repeat(WireSettings.HEADER_VALUE_CHARS_MAX + 1));

  private static final StreamTcpException MEMORY_EXCEEDED =
      new StreamTcpException("connection closed to free memory: its data was not consumed in time");

  private final Duration headTimeMax;
  private final ReadBufferBudget memory;
  private final ConnectionRegistry connections;
  private final Inlet<TLSProtocol.SslTlsInbound> in = Inlet.create("RequestLimits.in");
  private final Outlet<TLSProtocol.SslTlsInbound> out = Outlet.create("RequestLimits.out");
  private final FlowShape<TLSProtocol.SslTlsInbound, TLSProtocol.SslTlsInbound> shape =
      FlowShape.of(in, out);

  /**
   * @param memory shared with other connections
   */
  RequestLimits(ReadBufferBudget memory, ConnectionRegistry connections) {
    this(memory, connections, HEAD_TIME_MAX);
  }

  /**
   * @param memory shared with other connections
   * @param headTimeMax maximum time from the first byte of a head to its end
   */
  RequestLimits(ReadBufferBudget memory, ConnectionRegistry connections, Duration headTimeMax) {
    this.memory = memory;
    this.connections = connections;
    this.headTimeMax = headTimeMax;
  }

  @Override
  public FlowShape<TLSProtocol.SslTlsInbound, TLSProtocol.SslTlsInbound> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    var client = attributes.getAttribute(HttpAttributes.RemoteAddress.class);
    var readSize = attributes.getAttribute(ReadSize.class).orElseGet(ReadSize::new);
    var queued = attributes.getAttribute(QueueTime.class).orElse(QueueTime.NONE);
    var logic =
        new Logic(
            shape,
            memory,
            headTimeMax,
            readSize,
            attributes.getAttribute(SocketAbort.class).orElse(SocketAbort.NONE),
            peer ->
                client.map(remote -> connections.register(remote.address(), peer, queued.nanos())));
    logic.handle();
    return logic;
  }

  /** Passes data from the inlet to the outlet. */
  private static final class Logic extends TimerGraphStageLogic
      implements ReadBufferBudget.Holder, ConnectionRegistry.Peer {
    private static final String HEAD_TIME = "head";
    private static final byte[] NO_BYTES = {};

    private final Inlet<TLSProtocol.SslTlsInbound> in;
    private final Outlet<TLSProtocol.SslTlsInbound> out;
    private final ReadBufferBudget memory;
    private final Duration headTimeMax;
    private final AsyncCallback<Done> cutOff = createAsyncCallback(this::fail);
    private final AsyncCallback<Done> end = createAsyncCallback(signal -> completeStage());
    private final AsyncCallback<Done> flush = createAsyncCallback(signal -> stopBuffering());
    private final AsyncCallback<TLSProtocol.SessionBytes> resume = createAsyncCallback(this::next);
    private final Function<ConnectionRegistry.Peer, Optional<ConnectionRegistry.TrackedConnection>>
        register;
    private final RequestFraming framing;
    private final ReadSize readSize;
    private final SocketAbort socket;
    private ConnectionRegistry.@Nullable TrackedConnection connection;
    private TLSProtocol.@Nullable SessionBytes last;
    private byte[] pending = NO_BYTES;
    private int sent;
    private int pieces;
    private volatile @Nullable BufferedRequest buffered;
    private @Nullable ChunkedBody chunked;
    private boolean refused;
    private boolean ended;
    private boolean timerActive;
    private boolean holds;

    Logic(
        FlowShape<TLSProtocol.SslTlsInbound, TLSProtocol.SslTlsInbound> shape,
        ReadBufferBudget memory,
        Duration headTimeMax,
        ReadSize readSize,
        SocketAbort socket,
        Function<ConnectionRegistry.Peer, Optional<ConnectionRegistry.TrackedConnection>>
            register) {
      super(shape);
      this.register = register;
      this.readSize = readSize;
      this.socket = socket;
      readSize.allowLongReadsWhile(() -> memory.hasAmpleSpace(ReadSize.BYTES_MAX));
      this.memory = memory;
      this.headTimeMax = headTimeMax;
      this.in = shape.in();
      this.out = shape.out();
      this.framing =
          new RequestFraming(
              HEAD_BYTES_MAX,
              STOPS_MAX,
              length -> length <= BUFFERED_BODY_BYTES_MAX && memory.hasAmpleSpace(length));
    }

    /** A new connection's time counts from here, since before it waits for the node. */
    @Override
    public void preStart() {
      connection = register.apply(this).orElse(null);
    }

    void handle() {
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              var inbound = grab(in);
              if (connection != null) {
                connection.dataReceived();
              }
              if (refused) {
                pull(in);
              } else if (inbound instanceof TLSProtocol.SessionBytes bytes) {
                readSize.expect(0);
                last = bytes;
                pending = bytes.bytes().toArrayUnsafe();
                sent = 0;
                pieces = 0;
                if (buffered != null) {
                  buffer(buffered, framing.skip(Math.min(pending.length, buffered.missing())));
                } else {
                  hold(pending.length);
                  if (isAvailable(out)) {
                    next(bytes);
                  }
                }
              } else {
                emit(out, inbound);
              }
            }

            @Override
            public void onPull() {
              if (last != null && sent < pending.length) {
                nextInTurn(last);
              } else {
                release();
                if (!hasBeenPulled(in)) {
                  readSize.expect(readsSignedBody() ? bodyBytesLeft() : 0);
                  pull(in);
                }
              }
            }

            @Override
            public void onUpstreamFinish() {
              ended = true;
              if (buffered != null) {
                pushBuffered(buffered);
              } else if (sent == pending.length) {
                completeStage();
              }
            }
          });
    }

    /**
     * Long reads are cheaper, and are held like all others: so a request that waits for admission
     * gets none.
     */
    private boolean readsSignedBody() {
      return connection != null && connection.readsSignedBody();
    }

    private void nextInTurn(TLSProtocol.SessionBytes bytes) {
      if (pieces < PIECES_PER_TURN) {
        next(bytes);
      } else {
        NEXT_TURN.execute(() -> resume.invoke(bytes));
      }
    }

    private void next(TLSProtocol.SessionBytes bytes) {
      pieces++;
      if (framing.isInChunkedBody()) {
        nextChunk(bytes);
        return;
      }
      int length = framing.scan(pending, sent);
      if (framing.headTooLong()) {
        refuse(bytes, length, OVERSIZED_HEADER);
        return;
      }
      if (framing.isLengthInvalid()) {
        refuse(bytes, length, INVALID_LENGTH_HEADER);
        return;
      }
      var capitalized = framing.takeCapitalized();
      if (capitalized != null) {
        var head = copy(length).concat(OriginalCase.header(capitalized));
        sent += length;
        push(out, bytes.copy(bytes.session(), head));
        afterPush();
        return;
      }
      boolean toTheEnd = sent + length == pending.length;
      int body = framing.joinedBodyBytes();
      int awaited = framing.missingBodyBytes();
      if (awaited > 0 && toTheEnd && !ended) {
        var head = copy(length - body);
        sent += length - body;
        buffered = new BufferedRequest(head, new byte[body + awaited]);
        hold(length + awaited);
        buffer(buffered, body);
        return;
      }
      var piece = bytes;
      if (!toTheEnd || sent > 0 || body > HELD_BYTES_MIN) {
        piece = bytes.copy(bytes.session(), part(length, body));
      } else if (!framing.escapes().isEmpty()) {
        piece = bytes.copy(bytes.session(), copy(length));
      }
      sent += length;
      push(out, piece);
      afterPush();
    }

    private void nextChunk(TLSProtocol.SessionBytes bytes) {
      var body = chunked == null ? new ChunkedBody() : chunked;
      var decoded = body.decode(pending, sent);
      chunked = body.isComplete() ? null : body;
      if (body.isComplete()) {
        framing.endChunkedBody();
      }
      refused = body.isInvalid();
      sent = refused ? pending.length : sent + decoded.consumed();
      push(out, bytes.copy(bytes.session(), decoded.encoded()));
      afterPush();
    }

    /** The number of bytes that are known to follow of the current body. */
    private long bodyBytesLeft() {
      return chunked == null ? framing.bodyBytesLeft() : chunked.chunkBytesLeft();
    }

    private void afterPush() {
      if (sent == pending.length) {
        forget();
        updateTimer();
        if (ended) {
          completeStage();
        } else if (hasPassedBody() && !hasBeenPulled(in)) {
          // The parser asks for no more until the response, and would miss that the client has
          // left.
          pull(in);
        }
      }
    }

    private boolean hasPassedBody() {
      return readsSignedBody() && bodyBytesLeft() == 0;
    }

    /** Adds the next bytes to the buffered request. */
    private void buffer(BufferedRequest to, int length) {
      to.take(pending, sent, length);
      sent += length;
      if (to.missing() == 0) {
        pushBuffered(to);
      } else {
        pending = NO_BYTES;
        sent = 0;
        updateTimer();
        pull(in);
      }
    }

    /** Passes on the buffered request, incomplete if the connection has ended. */
    private void pushBuffered(BufferedRequest together) {
      buffered = null;
      var bytes = Objects.requireNonNull(last);
      push(out, bytes.copy(bytes.session(), together.bytes()));
      afterPush();
    }

    /**
     * Copies the head: the parser retains it until the next one arrives, and without a copy this
     * would retain the whole read.
     */
    private ByteString part(int length, int body) {
      if (body == 0 && length > HEAD_BYTES_MAX && framing.escapes().isEmpty()) {
        return ByteString.fromArrayUnsafe(pending, sent, length);
      }
      return copy(length - body)
          .concat(ByteString.fromArrayUnsafe(pending, sent + length - body, body));
    }

    private ByteString copy(int length) {
      return framing.escapes().copy(pending, sent, length);
    }

    /** Releases the data, because the connection may be idle for long. */
    private void forget() {
      last = null;
      pending = NO_BYTES;
      sent = 0;
    }

    /**
     * Passes on the head as far as it was scanned, followed by a header that makes the parser
     * respond with an error and close the connection.
     */
    private void refuse(TLSProtocol.SessionBytes bytes, int length, ByteString header) {
      refused = true;
      var head = copy(length);
      forget();
      push(out, bytes.copy(bytes.session(), head.concat(header)));
    }

    /** Counts the data as held until the parser requests more. */
    private void hold(int length) {
      if (length >= HELD_BYTES_MIN) {
        holds = true;
        memory.hold(this, length);
      }
    }

    private void release() {
      if (holds) {
        holds = false;
        memory.release(this);
      }
    }

    @Override
    public void postStop() {
      release();
      forget();
      buffered = null;
      if (connection != null) {
        connection.closed();
      }
    }

    @Override
    public void close() {
      end.invoke(Done.getInstance());
    }

    @Override
    public void abort() {
      cutOff.invoke(Done.getInstance());
    }

    @Override
    public void reset(String reason) {
      socket.withReason().accept(reason);
    }

    @Override
    public boolean holdsRequest() {
      return buffered != null;
    }

    @Override
    public void flush() {
      flush.invoke(Done.getInstance());
    }

    private void stopBuffering() {
      if (buffered != null) {
        framing.stopBuffering();
        pushBuffered(buffered);
      }
    }

    /** A failure, unlike completion, is not delayed by data that the parser has buffered. */
    private void fail(Done signal) {
      failStage(MEMORY_EXCEEDED);
    }

    private void updateTimer() {
      boolean within = framing.isInHead() || buffered != null;
      if (within && !timerActive) {
        scheduleOnce(HEAD_TIME, headTimeMax);
      } else if (!within && timerActive) {
        cancelTimer(HEAD_TIME);
      }
      timerActive = within;
    }

    /**
     * Closes the connection if a head is still incomplete. A buffered body is passed on as far as
     * it has arrived, and the rest without buffering.
     */
    @Override
    public void onTimer(Object key) {
      if (buffered != null) {
        stopBuffering();
      } else if (framing.isInHead()) {
        completeStage();
      }
    }
  }
}
