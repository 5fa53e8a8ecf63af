package coffer.http.server.socket;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.StreamSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SubscriptionWithCancelException.NonFailureCancellation;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's side of TLS, as a stage on the thread of its {@link SocketStage}. It reads only on
 * demand, and keeps no more than an incomplete record and the piece that is being sent. Pekko's TLS
 * runs in an actor between queues, which hold nearly a MiB for each connection whose request waits.
 */
public final class TlsStage
    extends GraphStage<BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound>> {
  private static final Logger LOG = LoggerFactory.getLogger(TlsStage.class);
  private static final byte[] NO_BYTES = {};
  private static final ByteBuffer[] NO_BUFFERS = {};

  /** Twice the size of RFC 8446, which the JDK tolerates. */
  private static final int RECORD_BYTES_MAX = 34 * 1024;

  /** Holds the records of one read or write. */
  private static final ThreadLocal<ByteBuffer> SCRATCH =
      ThreadLocal.withInitial(() -> ByteBuffer.allocate(ReadSize.BYTES_MAX + 2 * RECORD_BYTES_MAX));

  private final Inlet<SslTlsOutbound> plainIn = Inlet.create("Tls.plainIn");
  private final Outlet<ByteString> cipherOut = Outlet.create("Tls.cipherOut");
  private final Inlet<ByteString> cipherIn = Inlet.create("Tls.cipherIn");
  private final Outlet<SslTlsInbound> plainOut = Outlet.create("Tls.plainOut");
  private final BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> shape =
      BidiShape.of(plainIn, cipherOut, cipherIn, plainOut);
  private final SSLContext context;

  public TlsStage(SSLContext context) {
    this.context = context;
  }

  @Override
  public BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    var engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    return new Logic(engine);
  }

  private final class Logic extends GraphStageLogic {
    private final SSLEngine engine;
    private byte[] received = NO_BYTES;

    /** Whether {@link #received} may hold a whole record. */
    private boolean readable;

    private ByteBuffer[] unsent = NO_BUFFERS;

    private Logic(SSLEngine engine) {
      super(shape);
      this.engine = engine;
      setHandlers(cipherIn, plainOut, new Receiving());
      setHandlers(plainIn, cipherOut, new Sending());
    }

    private final class Receiving extends AbstractInOutHandler {
      @Override
      public void onPush() {
        received = ByteString.fromArrayUnsafe(received).concat(grab(cipherIn)).toArrayUnsafe();
        readable = true;
        advance();
      }

      @Override
      public void onPull() {
        advance();
      }

      @Override
      public void onUpstreamFinish() {
        advance();
      }

      /** The socket would close at once, so it is told only if nothing is left to send. */
      @Override
      public void onDownstreamFinish(Throwable cause) {
        if (!(cause instanceof NonFailureCancellation)) {
          cancelStage(cause);
        } else if (unsent.length == 0 && !isClosed(plainIn)) {
          cancel(cipherIn, cause);
        }
      }
    }

    private final class Sending extends AbstractInOutHandler {
      @Override
      public void onPush() {
        if (grab(plainIn) instanceof SendBytes send && !send.bytes().isEmpty()) {
          unsent =
              StreamSupport.stream(send.bytes().getByteBuffers().spliterator(), false)
                  .toArray(ByteBuffer[]::new);
        }
        advance();
      }

      @Override
      public void onPull() {
        advance();
      }

      @Override
      public void onUpstreamFinish() {
        advance();
      }
    }

    private void advance() {
      try {
        boolean progress = true;
        while (progress) {
          boolean sent = send();
          progress = receive() || sent;
        }
      } catch (SSLException broken) {
        refuse(broken);
        return;
      }
      if (engine.isOutboundDone()) {
        completeStage();
        return;
      }
      if (unsent.length == 0 && isAvailable(cipherOut) && !hasBeenPulled(plainIn)) {
        tryPull(plainIn);
      }
      if (engine.isInboundDone() || (!readable && isClosed(cipherIn))) {
        endInput();
      } else if (!readable && isAvailable(plainOut) && !hasBeenPulled(cipherIn)) {
        pull(cipherIn);
      }
    }

    /** A client that has closed its side still gets its responses, unless it owes a handshake. */
    private void endInput() {
      if (engine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP) {
        completeStage();
      } else {
        complete(plainOut);
      }
    }

    /** Whether the engine, after its tasks, has a message of its own to send. */
    private boolean hasMessage() {
      while (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
        engine.getDelegatedTask().run();
      }
      return engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP;
    }

    /** Encrypts what is due, and returns whether there was anything. */
    private boolean send() throws SSLException {
      if (unsent.length == 0 && isClosed(plainIn)) {
        engine.closeOutbound();
      }
      if (!isAvailable(cipherOut)) {
        return false;
      }
      var records = SCRATCH.get().clear();
      while ((hasMessage() || unsent.length > 0) && records.remaining() >= RECORD_BYTES_MAX) {
        var result = engine.wrap(unsent, records);
        if (Arrays.stream(unsent).noneMatch(ByteBuffer::hasRemaining)) {
          unsent = NO_BUFFERS;
        }
        if (result.bytesProduced() == 0) {
          break;
        }
      }
      if (records.position() == 0) {
        return false;
      }
      push(cipherOut, ByteString.fromByteBuffer(records.flip()));
      return true;
    }

    /** Decrypts the whole records that have arrived, and returns whether there were any. */
    private boolean receive() throws SSLException {
      if (!readable || !isAvailable(plainOut)) {
        return false;
      }
      var records = ByteBuffer.wrap(received);
      var plain = SCRATCH.get().clear();
      while (readable && !hasMessage()) {
        var result = engine.unwrap(records, plain);
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
          break;
        }
        readable = result.getStatus() == Status.OK && records.hasRemaining();
      }
      received = Arrays.copyOfRange(received, records.position(), received.length);
      if (plain.position() > 0) {
        var bytes = ByteString.fromByteBuffer(plain.flip());
        push(plainOut, new SessionBytes(engine.getSession(), bytes));
      }
      return records.position() > 0;
    }

    /** Sends the alert that tells the client why, if the socket has room, and closes. */
    private void refuse(SSLException broken) {
      LOG.debug("a TLS connection failed: {}", broken.getMessage());
      unsent = NO_BUFFERS;
      try {
        send();
      } catch (SSLException again) {
        LOG.trace("cannot send an alert", again);
      }
      completeStage();
    }
  }
}
