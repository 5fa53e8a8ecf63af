package coffer.node.peer;

import coffer.node.peer.CallAdmission.Accepted;
import coffer.node.peer.CallAdmission.Turned;
import coffer.node.peer.PeerHandler.Answer;
import coffer.stage.Reason;
import coffer.stage.RequestScope;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of a connection that carries {@link PeerStream}s. One virtual thread reads a
 * call, waits for its handler, and answers. Later calls wait in the socket meanwhile, so they take
 * no memory here, and a slow drive holds up their sender. Each call is admitted by itself.
 */
final class IncomingStream {
  /** Header of calls that ask for a stream, and of answers that come from one. */
  static final String HEADER = "Coffer-Stream";

  static final String HEADER_LINE = HEADER + ": 1\r\n";

  private static final Logger LOG = LoggerFactory.getLogger(IncomingStream.class);

  private final DetachableChannel connection;
  private final PeerChannel.Calls calls;
  private final BiFunction<HttpRequest, Long, CallAdmission> admission;
  private final Duration waitMax;

  private volatile long since = System.nanoTime();
  private volatile boolean idle;
  private volatile boolean draining;

  /**
   * @param admission decides on a head and the length of its body, and reserves memory for that
   */
  IncomingStream(
      DetachableChannel connection,
      PeerChannel.Calls calls,
      BiFunction<HttpRequest, Long, CallAdmission> admission,
      Duration waitMax) {
    this.connection = connection;
    this.calls = calls;
    this.admission = admission;
    this.waitMax = waitMax;
  }

  /** Takes the connection over, and begins with the answer to its first call. */
  void start(Accepted first, CompletionStage<Answer> answer, @Nullable RequestScope timed) {
    Thread.ofVirtual().name("peer-stream").start(() -> run(first, answer, timed));
  }

  private void run(Accepted first, CompletionStage<Answer> answer, @Nullable RequestScope timed) {
    try {
      var tls = connection.detach();
      answer(tls, first, answer, timed);
      while (awaitCall(tls)) {
        serve(tls, HeadLines.read(tls));
      }
    } catch (IOException | InterruptedException ended) {
      LOG.debug("closing a stream: {}", Reason.of(ended));
    } catch (TimeoutException late) {
      LOG.warn("the handler of a call in a stream did not answer in time");
    } catch (ExecutionException | RuntimeException failed) {
      LOG.warn("a call in a stream failed", failed);
    } finally {
      connection.close();
    }
  }

  private boolean awaitCall(TlsChannel tls) throws IOException {
    since = System.nanoTime();
    idle = true;
    boolean called = tls.awaitInput();
    idle = false;
    since = System.nanoTime();
    return called;
  }

  private void serve(TlsChannel tls, HeadLines head)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    var words = head.first().split(" ", -1);
    long length = head.length();
    if (words.length != 3
        || !words[0].equals("POST")
        || PeerTraffic.of(words[1]) != PeerTraffic.CHUNKS
        || length < 0
        || length > PeerCalls.BODY_BYTES_MAX) {
      throw new IOException("not a call of a stream");
    }
    var request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, words[1]);
    switch (admission.apply(request, length)) {
      case Turned away -> {
        tls.skipNBytes(length);
        refuse(tls, away.status().code(), fields(away, null), away.message());
      }
      case Accepted taken -> {
        var timed = TimingHeaders.scope(head.fields().get(TimingHeaders.ASK));
        var body = readBody(tls, taken, (int) length);
        answer(tls, taken, calls.handle(taken, PeerTraffic.CHUNKS, body, timed), timed);
      }
    }
  }

  private byte[] readBody(TlsChannel tls, Accepted call, int length) throws IOException {
    try {
      return tls.readFully(call.array().apply(length));
    } catch (IOException | RuntimeException failed) {
      calls.release(PeerTraffic.CHUNKS, length);
      throw failed;
    }
  }

  private void answer(
      TlsChannel tls, Accepted call, CompletionStage<Answer> stage, @Nullable RequestScope timed)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    since = System.nanoTime();
    var answer = stage.toCompletableFuture().get(waitMax.toNanos(), TimeUnit.NANOSECONDS);
    since = System.nanoTime();
    switch (answer) {
      case Answer.Whole(var body) -> {
        send(tls, 200, fields(call, timed), body);
        call.sent().accept(body);
      }
      case Answer.Refused(var refusal, var detail) ->
          refuse(tls, refusal.status(), fields(call, timed), refusal.text(detail));
      case Answer.Streamed _ -> throw new IllegalStateException("an answer without a length");
    }
  }

  /** It is left to the caller to close the connection, since further calls may be on their way. */
  private String fields(CallAdmission call, @Nullable RequestScope timed) {
    var fields = call.lasting() && !draining ? HEADER_LINE : "Connection: close\r\n";
    var timeline = timed == null ? null : timed.timeline();
    return timeline == null
        ? fields
        : fields + TimingHeaders.TELL + ": " + TimingHeaders.tell(timeline) + "\r\n";
  }

  private static void refuse(TlsChannel tls, int status, String fields, String message)
      throws IOException {
    send(tls, status, fields + AnswerHead.REFUSED + ": 1\r\n", PeerAnswers.reason(message));
  }

  private static void send(TlsChannel tls, int status, String fields, byte[] body)
      throws IOException {
    var head =
        "HTTP/1.1 " + status + " \r\nContent-Length: " + body.length + "\r\n" + fields + "\r\n";
    tls.write(head.getBytes(StandardCharsets.US_ASCII), body);
  }

  /** When its current wait began, by {@link System#nanoTime}. */
  long since() {
    return since;
  }

  /** Closes the connection if it is idle, and else asks the caller to. */
  void drain() {
    draining = true;
    if (idle) {
      connection.close();
    }
  }
}
