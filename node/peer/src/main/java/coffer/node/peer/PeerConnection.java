package coffer.node.peer;

import coffer.node.peer.tls.NodeTls;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;

/**
 * A client connection to another node, for one exchange or {@link PeerStream} at a time. It begins
 * unconnected, so that it can be aborted while it connects. Blocks; {@link #abort} on another
 * thread ends all waits.
 */
abstract class PeerConnection {
  private final long dialled = System.nanoTime();
  private volatile long idleSince = dialled;

  /**
   * Connects, including the TLS handshake. When this fails, no call was sent.
   *
   * @throws PeerException when the server is another node than {@code to}
   */
  abstract void connect(NodeTls tls, Member to, PeerTraffic traffic, int timeoutMillis)
      throws IOException;

  /**
   * Sends a call.
   *
   * @param headers further lines of the head, each with its end
   */
  abstract void send(String method, Member to, String path, String headers, byte[] body)
      throws IOException;

  abstract AnswerHead readHead() throws IOException;

  /** Whether a call may be sent before the previous one is answered. */
  abstract boolean streams();

  /** Reads a body of known length. */
  abstract byte[] readBody(byte[] body) throws IOException;

  abstract InputStream in();

  /** Limits each wait for data; 0 for no limit. Not for {@link PeerTraffic#CHUNKS}. */
  abstract void waitAtMost(int millis) throws IOException;

  /** Closes the connection at once, without a TLS close message, which could block. */
  abstract void abort();

  /** Whether it is open, has nothing to read, and has carried fewer bytes under its key. */
  abstract boolean isIntact(long bytesMax);

  /** Call at the end of an exchange. */
  final void idle() {
    idleSince = System.nanoTime();
  }

  /** Whether it was used recently. */
  final boolean fresh(long idleSecondsMax) {
    return System.nanoTime() - idleSince < TimeUnit.SECONDS.toNanos(idleSecondsMax);
  }

  /** Whether it can be used for another exchange; must not be called during one. */
  final boolean usable(long idleSecondsMax, long ageSecondsMax, long bytesMax) {
    return fresh(idleSecondsMax)
        && System.nanoTime() - dialled < TimeUnit.SECONDS.toNanos(ageSecondsMax)
        && isIntact(bytesMax);
  }
}
