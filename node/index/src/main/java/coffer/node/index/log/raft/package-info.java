/**
 * The log replicated by Apache Ratis, with workarounds for its version 3.3. Begin with {@link
 * coffer.node.index.log.raft.RatisServer} and {@link coffer.node.index.log.raft.RatisLog}.
 */
@NullMarked
package coffer.node.index.log.raft;

import org.jspecify.annotations.NullMarked;
