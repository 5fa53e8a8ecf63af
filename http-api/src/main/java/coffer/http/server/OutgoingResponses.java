package coffer.http.server;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.server.socket.SendListener;
import coffer.http.server.socket.SendWindow;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpProtocols;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The responses of one connection on their way into its socket. A response has ended when the
 * kernel has taken its last byte, which for a slow client is long after its content was produced.
 * Pekko HTTP does not report that moment, so this class follows the elements that it renders: one
 * for a head with any content that is in memory, and then one for each piece of a stream.
 * Thread-safe.
 */
final class OutgoingResponses implements SendListener {
  /** Each request carries the responses of its connection under this key. */
  static final AttributeKey<OutgoingResponses> KEY =
      AttributeKey.create("outgoing-responses", OutgoingResponses.class);

  private static final ByteString CONTINUE = ByteString.fromString("HTTP/1.1 100 ");

  private final Traffic traffic;
  private final SendWindow window;

  // The lock of this object guards all other fields.
  private final Deque<Response> unsent = new ArrayDeque<>();
  private int unanswered;
  private boolean used;
  private boolean closed;
  private boolean timedOut;

  /** The response to which the socket's current element belongs; none for Pekko HTTP's own. */
  private @Nullable Response current;

  OutgoingResponses(Traffic traffic, SendWindow window) {
    this.traffic = traffic;
    this.window = window;
  }

  SendWindow window() {
    return window;
  }

  /** Counts a request, for which {@link #add} must follow. */
  synchronized void requestArrived() {
    unanswered++;
    used = true;
  }

  synchronized boolean hasHadRequest() {
    return used;
  }

  /**
   * Follows a response that is about to be rendered.
   *
   * @param endless whether it is a feed, whose end nobody should wait for
   * @return the number of bytes of its content that the kernel has taken; completes at its end, or
   *     at that of the connection
   */
  synchronized CompletionStage<Long> add(
      HttpRequest request, HttpResponse response, boolean endless) {
    unanswered--;
    if (closed) {
      return CompletableFuture.completedFuture(0L);
    }
    unsent.add(new Response(request, response, endless));
    return unsent.getLast().ended;
  }

  @Override
  public synchronized void offered(ByteString element) {
    var next = unsent.peek();
    boolean interim = next != null && !next.begun && element.take(CONTINUE.size()).equals(CONTINUE);
    current = interim ? null : next;
    if (current != null) {
      current.offered(element);
    }
  }

  @Override
  public void sent(int bytes) {
    traffic.sending(bytes);
    Response complete;
    synchronized (this) {
      if (current == null || !current.sent(bytes)) {
        return;
      }
      complete = unsent.remove();
      current = null;
    }
    complete.end();
  }

  @Override
  public synchronized boolean isIdle() {
    return unanswered == 0 && unsent.isEmpty();
  }

  @Override
  public synchronized boolean isSending() {
    return !unsent.isEmpty();
  }

  @Override
  public synchronized boolean timedOut() {
    timedOut = true;
    return unanswered > 0 && unsent.isEmpty();
  }

  /**
   * The error for a request body that has broken off: S3's own if its client was silent for too
   * long.
   */
  synchronized Throwable explain(Throwable failure) {
    return timedOut ? new S3Exception(S3Error.RequestTimeout) : failure;
  }

  synchronized boolean isSendingFeed() {
    return !unsent.isEmpty() && unsent.getFirst().endless;
  }

  /** Ends the responses that a closed connection has left unsent. */
  @Override
  public void closed() {
    List<Response> cut;
    synchronized (this) {
      closed = true;
      cut = List.copyOf(unsent);
      unsent.clear();
      current = null;
    }
    cut.forEach(Response::end);
  }

  /** The progress of one response. */
  private static final class Response {
    private final CompletableFuture<Long> ended = new CompletableFuture<>();
    private final boolean endless;
    private final boolean inMemory;
    private final boolean chunked;
    private final long contentBytes;
    private long contentSent;
    private boolean begun;

    // These describe the current element: its size, where its content is, and whether more follow.
    private int elementBytes;
    private int contentFrom;
    private int contentLength;
    private boolean last;

    Response(HttpRequest request, HttpResponse response, boolean endless) {
      var entity = response.entity();
      this.endless = endless;
      inMemory = entity.isStrict();
      // HTTP/1.0 has no chunks. Its content ends with the connection.
      chunked = entity.isChunked() && request.protocol().equals(HttpProtocols.HTTP_1_1);
      contentBytes =
          request.method().equals(HttpMethods.HEAD)
              ? 0
              : entity.getContentLengthOption().orElse(Long.MAX_VALUE);
    }

    void offered(ByteString element) {
      elementBytes = element.size();
      if (begun && chunked) {
        contentFrom = element.indexOf((byte) '\n') + 1;
        contentLength = elementBytes - contentFrom - "\r\n".length();
        last = contentLength == 0;
        return;
      }
      int withHead = inMemory ? (int) contentBytes : 0;
      contentLength = begun ? elementBytes : withHead;
      contentFrom = elementBytes - contentLength;
      last = contentSent + contentLength >= contentBytes;
      begun = true;
    }

    /** Returns whether the response is complete. */
    boolean sent(int bytes) {
      contentSent += Math.clamp((long) bytes - contentFrom, 0, contentLength);
      return last && bytes == elementBytes;
    }

    void end() {
      ended.complete(contentSent);
    }
  }
}
