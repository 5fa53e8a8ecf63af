package coffer.http.wire;

import coffer.policy.Principal;
import org.apache.pekko.util.ByteString;

/** The client connection of a request. */
public interface Connection {
  /** A connection that is not subject to limits. */
  Connection UNCOUNTED =
      new Connection() {
        @Override
        public void admit(Principal caller) {}

        @Override
        public boolean isClosed() {
          return false;
        }
      };

  /**
   * Must be called before a request is served. Fails with SlowDown if there are too many
   * connections of the same kind or account.
   *
   * @param caller anonymous unless the request has a valid signature; from then on the connection
   *     has priority over unauthenticated ones
   */
  void admit(Principal caller);

  /** Whether the connection is known to be closed, so that a response cannot be delivered. */
  boolean isClosed();

  /** How long the request has waited for its connection to be served; only the first does. */
  default long queuedNanos() {
    return 0;
  }

  /** How a request has come from its client to this connection. */
  enum Route {
    /** Nothing says that the peer is not the client. */
    DIRECT,
    /** A trusted proxy has passed it on, and named its client. */
    FORWARDED,
    /** It has the headers of a proxy that is not believed, so its client may be anywhere. */
    RELAYED,
    /** As {@link #RELAYED}, and the headers name HTTPS as the only protocol. */
    RELAYED_HTTPS
  }

  default Route route() {
    return Route.DIRECT;
  }

  /**
   * The number of bytes that a download should hand to this connection at a time.
   *
   * @param bySpeed whether the size must be justified by what the client has taken lately
   */
  default int sendWindow(boolean bySpeed) {
    return Integer.MAX_VALUE;
  }

  /** As {@link coffer.store.object.TransferPace#whenSent}. */
  default void whenSent(ByteString piece, Runnable receipt) {}
}
