/**
 * Layouts in a running store: the keeper that plans and stores them, the nodes that are out,
 * maintenance, and the answers to operators. Begin with {@link coffer.node.cluster.layout.Layouts}.
 */
@NullMarked
package coffer.node.cluster.layout;

import org.jspecify.annotations.NullMarked;
