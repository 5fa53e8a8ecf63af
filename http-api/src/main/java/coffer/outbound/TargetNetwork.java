package coffer.outbound;

import java.net.ConnectException;

/**
 * The network between a node and the webhooks and sites that it sends to. A real node just tries.
 * The lab cuts a target off here.
 */
@FunctionalInterface
public interface TargetNetwork {
  TargetNetwork OPEN = _ -> {};

  /**
   * Called before each request. Never blocks.
   *
   * @param target its id, such as {@code webhook/NAME}
   * @throws ConnectException if the request must fail without being sent
   */
  void requireReachable(String target) throws ConnectException;
}
