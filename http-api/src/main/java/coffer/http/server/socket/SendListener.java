package coffer.http.server.socket;

import org.apache.pekko.util.ByteString;

/**
 * The part of a server that follows its responses into a socket. The connection's stream calls it.
 */
public interface SendListener {
  /** For a stream that knows of no responses. */
  SendListener NONE = new SendListener() {};

  /** The socket begins to send an element. The listener must not keep it. */
  default void offered(ByteString element) {}

  /**
   * The kernel has taken the element that was offered last.
   *
   * @param bytes fewer than the element has only if the connection is closing
   */
  default void sent(int bytes) {}

  /**
   * No byte has moved for too long.
   *
   * @return whether a request is open, and should get the chance to answer with an error
   */
  default boolean timedOut() {
    return false;
  }

  /** Nothing more is sent. This comes before {@link SocketStage#closed} completes. */
  default void closed() {}

  /** Whether the kernel has the whole response to each request so far. */
  default boolean isIdle() {
    return false;
  }

  /** Whether a response is ready, and the kernel does not have all of it yet. */
  default boolean isSending() {
    return false;
  }
}
