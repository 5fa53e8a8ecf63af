/**
 * The membership of the Raft groups, adjusted as nodes join, fail and leave. Begin with {@link
 * coffer.node.cluster.topology.TopologyKeeper} and {@link
 * coffer.node.cluster.topology.VoterPolicy}.
 */
@NullMarked
package coffer.node.cluster.topology;

import org.jspecify.annotations.NullMarked;
