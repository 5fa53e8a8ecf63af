package coffer.lab.gateway;

/**
 * A receiver of the record of each attempt. It is called by many threads, and may wait only in
 * {@link #arrived}.
 */
@FunctionalInterface
public interface RequestListener {
  /**
   * Called when the head of a request has arrived. The request meets the faults that are under way
   * when this returns.
   *
   * @param client its User-Agent
   */
  default void arrived(String client) {}

  /** The lab has been reset, so that earlier requests no longer tell what it stores. */
  default void reset() {}

  /** The gateway begins to serve a request. */
  default void begun() {}

  /**
   * Called once for each request that has begun.
   *
   * @param execution what the node has done
   */
  void completed(RequestRecord attempt, Execution execution);
}
