package coffer.node.index.log;

import coffer.node.index.log.raft.RatisServer;

/**
 * A replica of a log.
 *
 * @param id as returned by {@link RatisServer#peerId}
 */
public record LogPeer(String id, String host, int port) {}
