package coffer.http.server.socket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The element that a {@link SocketStage} is writing, and the account of what it has sent. Not
 * thread-safe.
 */
final class SocketOutput {
  private final SocketChannel socket;
  private final @Nullable TlsRecords tls;
  private final SendWindow window;
  private final SendListener listener;
  private ByteString unwritten = ByteString.emptyByteString();
  private int elementBytes;
  private Runnable receipt = SendReceipts.NONE;

  SocketOutput(
      SocketChannel socket, @Nullable TlsRecords tls, SendWindow window, SendListener listener) {
    this.socket = socket;
    this.tls = tls;
    this.window = window;
    this.listener = listener;
  }

  /** Takes the next element, after the last one has been written. */
  void offer(ByteString element) {
    unwritten = element;
    elementBytes = element.size();
    receipt = window.receipts().take(element);
    if (elementBytes > 0) {
      listener.offered(element);
    }
  }

  boolean isPending() {
    return heldBytes() > 0;
  }

  private int heldBytes() {
    return unwritten.size() + (tls == null ? 0 : tls.unsentBytes());
  }

  /**
   * Makes one write, if there is something that can be sent now.
   *
   * @param passage an empty buffer; bytes remain in it if the socket is full
   * @param last whether the connection ends after this element
   * @return the number of bytes that the kernel has taken
   */
  int write(ByteBuffer passage, boolean last) throws IOException {
    if (tls == null) {
      unwritten.copyToBuffer(passage);
    } else {
      unwritten = unwritten.drop(tls.encrypt(unwritten, last, passage));
    }
    if (!passage.flip().hasRemaining()) {
      return 0;
    }
    int count = socket.write(passage);
    if (tls == null) {
      unwritten = unwritten.drop(count);
    } else {
      tls.written(passage);
    }
    if (!isPending()) {
      receipt.run();
      endElement();
    }
    return count;
  }

  /**
   * Prepares for a long wait. The rest is copied, because it may be part of a much larger array.
   */
  void stall() {
    unwritten = unwritten.compact();
    // Receipts would keep such arrays too.
    window.receipts().clear();
    receipt = SendReceipts.NONE;
    window.holds(heldBytes());
  }

  /** Reports how much of the element the kernel has taken, and drops the rest. */
  void endElement() {
    int sent = Math.max(0, elementBytes - heldBytes());
    unwritten = ByteString.emptyByteString();
    elementBytes = 0;
    receipt = SendReceipts.NONE;
    window.sent(sent);
    if (sent > 0) {
      listener.sent(sent);
    }
  }
}
