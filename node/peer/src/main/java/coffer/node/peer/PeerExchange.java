package coffer.node.peer;

import coffer.node.peer.tls.NodeTls;
import coffer.stage.Reason;
import coffer.stage.RequestScope;
import coffer.stage.Timeline;
import coffer.stage.Timeouts;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * One call with its answer. Blocks its thread; {@link #expire} on another thread aborts it, and
 * knows whether the node may have received any of it.
 *
 * <p>A handshake outlasts its call, and leaves its connection to the next one. A node that is short
 * of CPU time would otherwise spend it on handshakes that nobody waits for any more, and finish
 * none in time.
 *
 * <p>In a {@link PeerStream}, an exchange that has been sent passes its connection and its place in
 * the pool on to the next one. That one sends at once, and reads when the first has ended.
 */
final class PeerExchange {
  private static final int CONNECT_MILLIS_MAX = 1_000;
  private static final int MESSAGE_BYTES_MAX = 1_024;
  private static final Duration HANDSHAKE_MAX = Duration.ofSeconds(15);

  private final NodeTls tls;
  private final PeerTraffic traffic;
  private final PeerPool pool;
  private final Member to;
  private final Liveness liveness;
  private final Runnable broken;
  private final long deadline;
  private final @Nullable RequestScope timed = Timeline.scope();

  /** Completes when the call has been sent, or never will be. */
  private final CompletableFuture<Void> written = new CompletableFuture<>();

  /** Completes when this exchange reads no more. */
  private final CompletableFuture<Void> finished = new CompletableFuture<>();

  private boolean entered;

  // Guarded by this.
  private @Nullable PeerConnection connection;
  private boolean outlasting;
  private boolean sent;
  private boolean expired;
  private boolean over;
  private boolean passedOn;

  /**
   * @param broken runs if the connection fails, for another reason than time
   * @param deadline by {@link System#nanoTime}
   */
  PeerExchange(NodeTls tls, PeerLink link, PeerTraffic traffic, Runnable broken, long deadline) {
    this.tls = tls;
    this.traffic = traffic;
    this.pool = link.pool(traffic);
    this.to = link.to();
    this.liveness = link.liveness();
    this.broken = broken;
    this.deadline = deadline;
  }

  /**
   * Sends a call, and returns the answer's body.
   *
   * @param before the previous exchange of its stream, if any
   */
  byte[] call(@Nullable PeerExchange before, String path, byte[] body, IntFunction<byte[]> array) {
    try {
      var answering = before == null ? begin("POST", path, body) : follow(before, path, body);
      var head = head(answering);
      if (head.length() < 0 || head.length() > PeerCalls.ANSWER_BYTES_MAX) {
        throw new IOException("the answer is too long");
      }
      var answer = answering.readBody(array.apply((int) head.length()));
      end(answering, head.lasting());
      return answer;
    } catch (IOException | InterruptedException | RuntimeException cause) {
      throw failed(cause);
    } finally {
      written.complete(null);
      finished.complete(null);
    }
  }

  private PeerConnection follow(PeerExchange before, String path, byte[] body)
      throws IOException, InterruptedException {
    before.written.join();
    // A long stream must not keep others from the pool.
    var shared = pool.isContended() ? null : before.passOn(pool);
    if (shared == null) {
      before.finished.join();
      return begin("POST", path, body);
    }
    entered = true;
    use(shared, false);
    send(shared, "POST", path, body);
    before.finished.join();
    liveness.awaitAnswer();
    return shared;
  }

  /** Null if the next exchange needs a connection of its own. */
  private synchronized @Nullable PeerConnection passOn(PeerPool within) {
    passedOn =
        !over && !expired && pool.equals(within) && connection != null && connection.streams();
    return passedOn ? connection : null;
  }

  private synchronized boolean hasPassedOn() {
    return passedOn;
  }

  /**
   * Sends a call, and returns the answer's body as soon as it begins.
   *
   * @param waitMillis limit of each wait for data
   */
  InputStream open(String path, byte[] body, int waitMillis) {
    try {
      var answering = begin(body.length == 0 ? "GET" : "POST", path, body);
      var head = head(answering);
      answering.waitAtMost(waitMillis);
      synchronized (this) {
        proceed();
        over = true;
      }
      return new AnswerStream(
          answering, head.length(), lasting -> leave(answering, lasting && head.lasting()));
    } catch (IOException | InterruptedException | RuntimeException cause) {
      throw failed(cause);
    }
  }

  private PeerConnection begin(String method, String path, byte[] body)
      throws IOException, InterruptedException {
    pool.enter(deadline - System.nanoTime());
    entered = true;
    liveness.awaitAnswer();
    var taken = pool.take(deadline);
    if (taken.connected()) {
      use(taken.connection(), false);
    } else {
      connect(taken.connection());
    }
    synchronized (this) {
      if (outlasting && expired) {
        over = true;
        liveness.answered();
        leave(taken.connection(), true);
        throw late(false);
      }
      outlasting = false;
    }
    send(taken.connection(), method, path, body);
    return taken.connection();
  }

  private void send(PeerConnection on, String method, String path, byte[] body) throws IOException {
    synchronized (this) {
      proceed();
      sent = true;
    }
    var stream = traffic == PeerTraffic.CHUNKS ? IncomingStream.HEADER_LINE : "";
    on.send(method, to, path, TimingHeaders.ask(timed) + stream, body);
    written.complete(null);
  }

  private synchronized void use(PeerConnection taken, boolean outlastsCall) throws IOException {
    connection = taken;
    proceed();
    outlasting = outlastsCall;
  }

  private void connect(PeerConnection unconnected) throws IOException {
    var ended = new CompletableFuture<Void>();
    boolean timedOut = false;
    try {
      // The caller of a stream waits on this thread.
      use(unconnected, traffic != PeerTraffic.STREAMS);
      Timeouts.SHARED.unless(ended, HANDSHAKE_MAX.toNanos(), unconnected::abort);
      unconnected.connect(tls, to, traffic, CONNECT_MILLIS_MAX);
    } catch (SocketTimeoutException unreached) {
      timedOut = true;
      throw unreached;
    } finally {
      ended.complete(null);
      pool.handshakeEnded(timedOut);
    }
  }

  /** Reads the head of an answer with status 200; fails for any other. */
  private AnswerHead head(PeerConnection answering) throws IOException {
    var head = answering.readHead();
    liveness.answered();
    var timeline = timed == null ? null : timed.timeline();
    if (timeline != null) {
      TimingHeaders.learn(timeline, to.nodeId(), head.timing());
    }
    if (head.status() == 200) {
      return head;
    }
    if (!head.refused()) {
      throw new PeerException.Unanswered("the node answered " + head.status());
    }
    if (head.length() < 0 || head.length() > MESSAGE_BYTES_MAX) {
      throw new IOException("the refusal is too long");
    }
    var message =
        new String(answering.readBody(new byte[(int) head.length()]), StandardCharsets.UTF_8);
    end(answering, head.lasting());
    throw PeerException.ofResponse(head.status(), message);
  }

  private void proceed() throws IOException {
    if (expired) {
      abort();
      throw new IOException("timed out");
    }
  }

  private void end(PeerConnection used, boolean lasting) throws IOException {
    synchronized (this) {
      proceed();
      over = true;
    }
    leave(used, lasting);
  }

  private void leave(PeerConnection used, boolean lasting) {
    if (hasPassedOn()) {
      return;
    }
    if (lasting) {
      pool.giveBack(used);
    } else {
      used.abort();
    }
    pool.leave();
  }

  private PeerException failed(Exception cause) {
    boolean mayHaveArrived;
    boolean late;
    boolean aborted;
    synchronized (this) {
      if (over) {
        // The answer has arrived, and the connection was returned.
        return cause instanceof PeerException answered ? answered : unknown(cause);
      }
      over = true;
      abort();
      aborted = expired;
      late = aborted || cause instanceof SocketTimeoutException;
      mayHaveArrived = sent && !(cause instanceof SSLHandshakeException);
    }
    if (entered && !hasPassedOn()) {
      pool.leave();
    }
    if (entered && !late) {
      report(cause, mayHaveArrived);
    }
    if (cause instanceof PeerException known) {
      return known;
    }
    if (aborted || (late && cause instanceof SSLException)) {
      return late(mayHaveArrived);
    }
    return mayHaveArrived ? unknown(cause) : new PeerException.Unreached(describe(cause));
  }

  /** A busy node may drop a connection, even in the handshake, but its machine refuses none. */
  private void report(Exception cause, boolean mayHaveArrived) {
    if (!mayHaveArrived && isRefusal(cause)) {
      liveness.refused();
    } else if (cause instanceof IOException) {
      liveness.awaitAnswer();
      broken.run();
    }
  }

  private static boolean isRefusal(Exception cause) {
    return cause instanceof ConnectException
        || cause instanceof NoRouteToHostException
        || cause instanceof UnknownHostException
        || cause instanceof PeerException;
  }

  private PeerException unknown(Exception cause) {
    return new PeerException.Unanswered(describe(cause));
  }

  private String describe(Exception cause) {
    // BoringSSL's engine does not repeat why the trust manager has refused a certificate.
    var reason =
        Reason.of(cause.getCause() instanceof CertificateException refusal ? refusal : cause);
    if (cause instanceof SSLException
        && (reason.contains("Received fatal alert") || reason.contains("_ALERT_"))) {
      reason = "it refuses the TLS handshake, and its log says why (" + reason + ")";
    }
    return "node " + to.nodeId() + " at " + to.host() + ":" + to.port() + ": " + reason;
  }

  private void abort() {
    if (connection != null) {
      connection.abort();
    }
  }

  /** Aborts the call unless it is over; returns the resulting failure. */
  Optional<PeerException> expire() {
    boolean mayHaveArrived;
    synchronized (this) {
      if (over || expired) {
        return Optional.empty();
      }
      expired = true;
      if (!outlasting) {
        abort();
      }
      mayHaveArrived = sent;
    }
    return Optional.of(late(mayHaveArrived));
  }

  private PeerException late(boolean mayHaveArrived) {
    var message = "node " + to.nodeId() + " did not answer in time";
    return mayHaveArrived
        ? new PeerException.Unanswered(message)
        : new PeerException.Unreached(message);
  }
}
