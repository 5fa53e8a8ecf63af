/**
 * The status of nodes and of the cluster. Begin with {@link
 * coffer.node.cluster.status.ClusterStatus} and {@link coffer.node.cluster.status.StatusPage}.
 */
@NullMarked
package coffer.node.cluster.status;

import org.jspecify.annotations.NullMarked;
