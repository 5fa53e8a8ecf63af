/**
 * The way back from a lost quorum: what survivors hold, the plan, and the fence against old
 * members. Begin with {@link coffer.node.cluster.recover.Recovery}.
 */
@NullMarked
package coffer.node.cluster.recover;

import org.jspecify.annotations.NullMarked;
