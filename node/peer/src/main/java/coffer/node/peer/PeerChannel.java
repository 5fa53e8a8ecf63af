package coffer.node.peer;

import coffer.node.peer.CallAdmission.Accepted;
import coffer.node.peer.CallAdmission.Turned;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.BodyWriter;
import coffer.node.peer.tls.NodeName;
import coffer.stage.Reason;
import coffer.stage.RequestScope;
import coffer.stage.Timeline;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of a connection from another node, or from an unauthenticated one. It handles one
 * call at a time; clients that pipeline calls are disconnected. Everything runs on the connection's
 * event loop, until a call turns the connection into an {@link IncomingStream}.
 */
final class PeerChannel extends SimpleChannelInboundHandler<HttpObject> {
  private static final Logger LOG = LoggerFactory.getLogger(PeerChannel.class);
  private static final int CHECKS = 6;
  private static final byte[] NO_BYTES = {};

  /** The admission of calls. Safe for use by several threads. */
  interface Calls {
    /**
     * @param caller the node that the certificate names; empty without a certificate
     * @param crowded whether the port has too many connections to keep all idle ones open
     */
    CallAdmission admit(
        HttpRequest head, Optional<NodeName> caller, InetAddress from, boolean crowded);

    /** Whether the node would still be admitted to this path. */
    boolean mayCall(NodeName caller, String path);

    /** Reserves memory for a body, to be returned by {@link #release}; false when there is none. */
    boolean reserve(PeerTraffic traffic, long bytes);

    void release(PeerTraffic traffic, long bytes);

    /** Hands a body to its handler, and releases its memory with the answer. */
    default CompletionStage<Answer> handle(
        Accepted call, PeerTraffic traffic, byte[] body, @Nullable RequestScope timed) {
      CompletionStage<Answer> stage;
      try {
        stage = Timeline.within(timed, () -> call.handling().of(body));
      } catch (RuntimeException failed) {
        stage = CompletableFuture.failedFuture(failed);
      }
      return stage.whenComplete((_, _) -> release(traffic, body.length));
    }
  }

  private enum State {
    IDLE,
    READING,
    HANDLING,
    ANSWERING,
    STREAMING,
    CLOSED
  }

  private final Calls calls;
  private final Function<PeerTraffic, Optional<EventLoopGroup>> loopsFor;
  private final BooleanSupplier crowded;
  private final Supplier<Optional<NodeName>> peer;
  private final long waitNanosMax;

  /** Null until the first call, when the handshake is over. */
  @SuppressWarnings("NullableOptional")
  private @Nullable Optional<NodeName> caller;

  private @Nullable ScheduledFuture<?> checks;
  private State state = State.IDLE;
  private long since = System.nanoTime();
  private boolean lasting = true;
  private boolean draining;
  private boolean moved;
  private int checksSinceRemoval;
  private @Nullable IncomingStream stream;

  // State of the current call.
  private CallAdmission admission = new Turned(HttpResponseStatus.BAD_REQUEST, "", false);
  private String path = "";
  private PeerTraffic traffic = PeerTraffic.BACKGROUND;
  private byte[] body = NO_BYTES;
  private int filled;
  private boolean asksForStream;
  private @Nullable RequestScope timed;

  /**
   * @param peer the node that the certificate names, available after the handshake
   * @param waitMax limit of every wait, enforced to within a sixth of it
   * @param loopsFor those to which a connection moves after such a call; empty if it stays
   * @param crowded whether the port has too many connections to keep all idle ones open
   */
  PeerChannel(
      Calls calls,
      Function<PeerTraffic, Optional<EventLoopGroup>> loopsFor,
      BooleanSupplier crowded,
      Supplier<Optional<NodeName>> peer,
      Duration waitMax) {
    this.loopsFor = loopsFor;
    this.crowded = crowded;
    this.calls = calls;
    this.peer = peer;
    this.waitNanosMax = waitMax.toNanos();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    startChecks(context);
  }

  private void startChecks(ChannelHandlerContext context) {
    long pause = waitNanosMax / CHECKS;
    checks =
        context
            .executor()
            .scheduleWithFixedDelay(() -> check(context), pause, pause, TimeUnit.NANOSECONDS);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
    if (state == State.CLOSED) {
      return;
    }
    if (message.decoderResult().isFailure()) {
      malformed(context, message.decoderResult().cause());
      return;
    }
    if (message instanceof HttpRequest head) {
      begin(context, head);
    }
    if (message instanceof HttpContent content) {
      read(context, content);
    }
  }

  private void malformed(ChannelHandlerContext context, Throwable cause) {
    if (state != State.IDLE) {
      close(context);
      return;
    }
    var status =
        switch (cause) {
          case TooLongHttpLineException line -> HttpResponseStatus.REQUEST_URI_TOO_LONG;
          case TooLongHttpHeaderException head ->
              HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
          default -> HttpResponseStatus.BAD_REQUEST;
        };
    lasting = false;
    send(context, PeerAnswers.refused(new Turned(status, "", false)));
  }

  private void begin(ChannelHandlerContext context, HttpRequest head) {
    if (state != State.IDLE || !context.channel().isWritable()) {
      // The client has not read the previous answer yet, which no node does.
      close(context);
      return;
    }
    since = System.nanoTime();
    path = head.uri();
    traffic = PeerTraffic.of(path);
    asksForStream = traffic == PeerTraffic.CHUNKS && head.headers().contains(IncomingStream.HEADER);
    timed = TimingHeaders.scope(head.headers().get(TimingHeaders.ASK));
    long length =
        HttpUtil.isTransferEncodingChunked(head) ? -1 : HttpUtil.getContentLength(head, 0L);
    admission = admitted(context, head, length);
    lasting = HttpUtil.isKeepAlive(head) && admission.lasting() && !draining;
    if (admission instanceof Turned away && (length < 0 || length > PeerCalls.BODY_BYTES_MAX)) {
      send(context, PeerAnswers.refused(away));
      return;
    }
    body =
        admission instanceof Accepted taken && length > 0
            ? taken.array().apply(Math.toIntExact(length))
            : NO_BYTES;
    filled = 0;
    state = State.READING;
  }

  private CallAdmission admitted(ChannelHandlerContext context, HttpRequest head, long length) {
    if (!head.protocolVersion().equals(HttpVersion.HTTP_1_1)
        && !head.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
      return new Turned(HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED, "", false);
    }
    if (head.headers().size() > PeerChannelInitializer.HEADERS_MAX) {
      return new Turned(HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE, "", false);
    }
    var known = caller;
    if (known == null) {
      known = peer.get();
      caller = known;
    }
    var from = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
    var decided = calls.admit(head, known, from, crowded.getAsBoolean());
    if (decided instanceof Accepted taken) {
      if (length < 0 || length > taken.bytesMax()) {
        return new Turned(PeerRefusal.TOO_LARGE, "", false);
      }
      if (!calls.reserve(traffic, length)) {
        return new Turned(PeerRefusal.BUSY, "too many calls at once", taken.lasting());
      }
    }
    return decided;
  }

  private void read(ChannelHandlerContext context, HttpContent content) {
    boolean last = content instanceof LastHttpContent;
    if (state != State.READING) {
      close(context);
      return;
    }
    switch (admission) {
      case Accepted taken -> {
        int count = content.content().readableBytes();
        content.content().readBytes(body, filled, count);
        filled += count;
        if (last) {
          handle(context, taken);
        }
      }
      case Turned away -> {
        if (last) {
          send(context, PeerAnswers.refused(away));
        }
      }
    }
  }

  private void handle(ChannelHandlerContext context, Accepted call) {
    state = State.HANDLING;
    since = System.nanoTime();
    var stage = calls.handle(call, traffic, body, timed);
    body = NO_BYTES;
    if (asksForStream && lasting && context.channel() instanceof DetachableChannel connection) {
      state = State.STREAMING;
      // A channel without an event loop is not told of its end.
      connection.closeFuture().addListener(_ -> ended());
      stream =
          new IncomingStream(
              connection,
              calls,
              (head, length) -> admitted(context, head, length),
              Duration.ofNanos(waitNanosMax));
      stream.start(call, stage, timed);
    } else {
      stage.whenComplete((answer, failure) -> answer(context, answer, failure));
    }
  }

  private void answer(
      ChannelHandlerContext context, @Nullable Answer answer, @Nullable Throwable failure) {
    if (!context.executor().inEventLoop()) {
      context.executor().execute(() -> answer(context, answer, failure));
      return;
    }
    if (state != State.HANDLING) {
      return;
    }
    try {
      switch (answer) {
        case null -> throw new IllegalStateException("no answer", failure);
        case Answer.Whole(var bytes) -> send(context, bytes);
        case Answer.Refused(var refusal, var detail) ->
            send(context, PeerAnswers.refused(new Turned(refusal, detail, lasting)));
        case Answer.Streamed(var writer) -> stream(context, writer);
      }
    } catch (RuntimeException failed) {
      LOG.warn("call to {} failed", called(), failed);
      lasting = false;
      send(context, PeerAnswers.failed());
    }
  }

  private void send(ChannelHandlerContext context, byte[] bytes) {
    var call = admission;
    send(context, PeerAnswers.whole(bytes))
        .addListener(
            written -> {
              if (written.isSuccess() && call instanceof Accepted taken) {
                taken.sent().accept(bytes);
              }
            });
  }

  private ChannelFuture send(ChannelHandlerContext context, FullHttpResponse answer) {
    answering(answer);
    var written = context.writeAndFlush(answer);
    over(written);
    if (!moved && state == State.IDLE && written.isSuccess()) {
      loopsFor.apply(traffic).ifPresent(loops -> move(context, loops));
    }
    return written;
  }

  /** Hands an idle connection over to another event loop; it reads nothing in between. */
  private void move(ChannelHandlerContext context, EventLoopGroup loops) {
    var channel = context.channel();
    channel.config().setAutoRead(false);
    // Later, since the handlers before this one may be reading still.
    context
        .executor()
        .execute(
            () -> {
              if (moved) {
                return;
              }
              if (state != State.IDLE) {
                channel.config().setAutoRead(true);
                return;
              }
              moved = true;
              stopChecks();
              channel
                  .deregister()
                  .addListener(_ -> loops.register(channel).addListener(_ -> resume(context)));
            });
  }

  private void resume(ChannelHandlerContext context) {
    if (context.channel().isRegistered() && context.channel().isOpen()) {
      startChecks(context);
      context.channel().config().setAutoRead(true);
    } else {
      close(context);
    }
  }

  private void answering(HttpResponse head) {
    var timeline = timed == null ? null : timed.timeline();
    if (timeline != null) {
      head.headers().set(TimingHeaders.TELL, TimingHeaders.tell(timeline));
    }
    state = State.ANSWERING;
    since = System.nanoTime();
    if (!lasting) {
      head.headers().set(HttpHeaderNames.CONNECTION, "close");
    }
  }

  /**
   * Ends a call whose answer is being sent. The client may read it and send the next call before
   * the write's future completes.
   */
  private void over(ChannelFuture written) {
    if (state == State.CLOSED) {
      return;
    }
    if (lasting) {
      state = State.IDLE;
      since = System.nanoTime();
      written.addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    } else {
      written.addListener(ChannelFutureListener.CLOSE);
    }
  }

  private void stream(ChannelHandlerContext context, BodyWriter writer) {
    var head = PeerAnswers.chunked();
    answering(head);
    context.write(head);
    Thread.ofVirtual().name("peer-answer").start(() -> write(context, writer));
  }

  /** Closes the connection when the writer fails, so that the client notices the truncation. */
  private void write(ChannelHandlerContext context, BodyWriter writer) {
    var channel = context.channel();
    try (var answer =
        new AnswerBody(
            channel,
            TimeUnit.NANOSECONDS.toMillis(waitNanosMax),
            taken -> since = System.nanoTime())) {
      writer.writeTo(answer);
      answer.flush();
      context
          .executor()
          .execute(() -> over(context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)));
    } catch (IOException | RuntimeException failed) {
      LOG.debug("aborted an answer: {}", Reason.of(failed));
      channel.close();
    }
  }

  /**
   * Closes the connection of a client that waits too long, or of a call whose handler never
   * answers.
   */
  private void check(ChannelHandlerContext context) {
    if (System.nanoTime() - (stream == null ? since : stream.since()) > waitNanosMax) {
      if (state == State.HANDLING) {
        LOG.warn("the handler of {} did not answer in time", called());
      }
      close(context);
    } else {
      closeIfCallerWasRemoved(context);
    }
  }

  /**
   * Ends a long answer, such as a trace, whose receiver has been removed. It waits for the second
   * check, because the call may be the very one that has removed its caller.
   */
  private void closeIfCallerWasRemoved(ChannelHandlerContext context) {
    var known = caller;
    boolean removed = known != null && known.isPresent() && !calls.mayCall(known.get(), path);
    checksSinceRemoval = removed ? checksSinceRemoval + 1 : 0;
    if (checksSinceRemoval > 1) {
      close(context);
    }
  }

  /** The path of the call, without its query. */
  private String called() {
    return path.replaceFirst("\\?.*", "");
  }

  /** Closes a connection after its current call, if there is one. */
  static void drain(Channel connection) {
    var context = connection.pipeline().context(PeerChannel.class);
    if (context != null && context.handler() instanceof PeerChannel calls) {
      context.executor().execute(() -> calls.drain(context));
    }
  }

  private void drain(ChannelHandlerContext context) {
    if (!context.executor().inEventLoop()) {
      // It has moved meanwhile.
      drain(context.channel());
      return;
    }
    draining = true;
    lasting = false;
    if (stream != null) {
      stream.drain();
    } else if (state == State.IDLE) {
      close(context);
    }
  }

  private void close(ChannelHandlerContext context) {
    ended();
    context.close();
  }

  private void ended() {
    if (state == State.READING) {
      calls.release(traffic, body.length);
    }
    state = State.CLOSED;
    body = NO_BYTES;
    stopChecks();
  }

  private void stopChecks() {
    var running = checks;
    if (running != null) {
      running.cancel(false);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    ended();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("closing a connection: {}", Reason.of(cause));
    close(context);
  }
}
