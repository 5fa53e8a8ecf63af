package coffer.node.index.log;

/**
 * A replica of a log.
 *
 * @param id as returned by {@code RatisServer.peerId}
 */
public record LogPeer(String id, String host, int port) {}
