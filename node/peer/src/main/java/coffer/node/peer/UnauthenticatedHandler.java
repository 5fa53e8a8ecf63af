package coffer.node.peer;

import coffer.node.peer.PeerHandler.Answer;
import java.net.InetAddress;
import java.util.concurrent.CompletionStage;

/**
 * A handler of calls from clients without a certificate, which must be authorized by their body.
 */
@FunctionalInterface
public interface UnauthenticatedHandler {

  /** Limit of the body of an unauthenticated call, in bytes. */
  int BODY_BYTES_MAX = 4 * 1024;

  /**
   * Must not block. A failed stage is answered with 500, without details.
   *
   * @param from address of the client
   */
  CompletionStage<Answer> handle(InetAddress from, byte[] body);
}
