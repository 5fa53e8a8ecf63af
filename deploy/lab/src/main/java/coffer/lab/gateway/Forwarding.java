package coffer.lab.gateway;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The way of one request to a node and of the response back, byte for byte. */
final class Forwarding {
  /** A body up to this length is passed on before the response is awaited. */
  private static final int SHORT_BODY = 64 << 10;

  private static final int ERROR_READ = 2048;
  private static final int RESULT_BYTES_MAX = 64 << 10;

  private final Wire client;
  private final Wire node;
  private final MessageHead request;
  private final S3Call call;
  private final ChangeReader changes;
  private final Interference interference;
  private final Outcome outcome;
  private final boolean waitsForContinue;
  private boolean continued;
  private volatile Optional<Upload> upload = Optional.empty();

  // Guarded by this: whether nobody reads from the client, because the node's answer is awaited.
  private boolean awaiting;

  Forwarding(
      Wire client,
      Wire node,
      MessageHead request,
      S3Call call,
      Interference interference,
      Outcome outcome) {
    this.client = client;
    this.node = node;
    this.request = request;
    this.call = call;
    this.changes = new ChangeReader(request, call);
    this.interference = interference;
    this.outcome = outcome;
    this.waitsForContinue = request.waitsForContinue();
  }

  /** Returns whether both connections can serve another request. */
  boolean run() {
    try {
      return download(upload());
    } catch (IOException broken) {
      boolean byFault = upload.isPresent() && upload.get().wasCut();
      boolean byClient = client.ended() && !byFault;
      outcome.error = byClient ? RequestRecord.CLIENT_CLOSED : RequestRecord.RESET;
      client.reset();
      return false;
    } finally {
      outcome.sent = upload.map(Upload::passed).orElse(0L);
      outcome.change = changes.change(outcome.status > 0 && outcome.error.isEmpty());
    }
  }

  private Upload upload() throws IOException {
    var framing = Framing.ofRequest(request);
    pass(request.bytes(), interference.up());
    node.write(request.bytes().duplicate());
    var relay = new BodyRelay(client, node, framing, interference.up(), cut(framing), changes);
    var begun = new Upload(client, node, framing, relay);
    upload = Optional.of(begun);
    boolean isShort = framing.ended() || framing.length() > 0 && framing.length() <= SHORT_BODY;
    if (isShort && (framing.ended() || !waitsForContinue)) {
      begun.run();
    } else {
      Thread.ofVirtual().name("upload").start(begun);
    }
    return begun;
  }

  private static void pass(ByteBuffer head, List<Line> lines) {
    for (var line : lines) {
      line.pass(head.remaining());
    }
  }

  /** Returns the byte at which a fault cuts the body; records the fault if there is one. */
  private long cut(Framing framing) {
    if (framing.length() == 0 || !interference.decidesBy(Effect.ResetInBody.class)) {
      return Long.MAX_VALUE;
    }
    interference.touched();
    return interference.cut(framing.length());
  }

  private boolean download(Upload sending) throws IOException {
    var response = response();
    outcome.statusOfNode = response.status();
    if (interference.decidesBy(Effect.ResetBeforeAnswer.class)) {
      interference.touched();
      outcome.error = RequestRecord.RESET;
      // The gateway closes the connection after it has recorded the attempt, so no retry overtakes
      // it.
      client.resetOnClose();
      return false;
    }
    var framing = Framing.ofResponse(response, request.word(0));
    outcome.status = response.status();
    outcome.etag = response.header("etag", "");
    if (outcome.status >= 400) {
      outcome.error = code(framing);
    }
    long cut = outcome.status < 300 ? cut(framing) : Long.MAX_VALUE;
    boolean hasResult = outcome.status == 200 && call.answersLate();
    var result = new Document(hasResult ? RESULT_BYTES_MAX : 0);
    var relay = new BodyRelay(node, client, framing, interference.down(), cut, result);
    pass(response.bytes(), interference.down());
    client.write(response.bytes());
    try {
      if (!relay.run()) {
        return reset();
      }
    } finally {
      outcome.received = relay.passed();
    }
    if (hasResult) {
      outcome.etag = result.first("ETag");
      outcome.error = result.first("Code");
    }
    boolean bodyFollows = !waitsForContinue || continued || sending.ended();
    boolean lasts = framing.ended() && !response.closes() && !request.closes();
    return bodyFollows && sending.complete() && lasts;
  }

  private boolean reset() {
    outcome.error = RequestRecord.RESET;
    client.reset();
    return false;
  }

  /** Waits for the final response and passes on those before it, such as 100 Continue. */
  private MessageHead response() throws IOException {
    while (true) {
      awaiting(true);
      Optional<MessageHead> head;
      try {
        head = MessageHead.read(node);
      } finally {
        awaiting(false);
      }
      var response = head.orElseThrow(() -> new IOException("the node closed the connection"));
      if (response.status() >= 200) {
        return response;
      }
      continued = true;
      client.write(response.bytes());
    }
  }

  private synchronized void awaiting(boolean now) {
    awaiting = now;
  }

  /** Returns the code of S3's error document, or the status if there is none. */
  private String code(Framing framing) throws IOException {
    if (!framing.ended()) {
      node.require();
      var arrived = node.arrived().duplicate();
      var bytes = new byte[Math.min(ERROR_READ, arrived.remaining())];
      arrived.get(bytes);
      var text = new String(bytes, StandardCharsets.UTF_8);
      int begin = text.indexOf("<Code>") + "<Code>".length();
      int end = text.indexOf("</Code>");
      if (begin < end) {
        return text.substring(begin, end);
      }
    }
    return Integer.toString(outcome.status);
  }

  /** Ends the wait for an answer if the client has given up meanwhile. */
  synchronized void endIfClientLeft() {
    if (awaiting && upload.isPresent() && upload.get().ended() && client.isClosedByPeer()) {
      node.close();
    }
  }
}
