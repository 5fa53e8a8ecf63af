/**
 * The admission of new nodes to a cluster, by a join token. Begin with {@link
 * coffer.node.cluster.join.JoinClient} and {@link coffer.node.cluster.join.JoinServer}.
 */
@NullMarked
package coffer.node.cluster.join;

import org.jspecify.annotations.NullMarked;
