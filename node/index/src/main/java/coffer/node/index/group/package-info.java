/**
 * The leader's side of one Raft group: batches of writes, each decided and proposed as one log
 * entry, and linearizable reads. Begin with {@link coffer.node.index.group.IndexGroup}, then {@link
 * coffer.node.index.group.IndexGroupActor}.
 */
@NullMarked
package coffer.node.index.group;

import org.jspecify.annotations.NullMarked;
