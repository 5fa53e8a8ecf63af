/**
 * The calls to a group's leader and their replies, their encoding between nodes, and the client
 * that finds the leader. Begin with {@link coffer.node.index.call.IndexCall} and {@link
 * coffer.node.index.call.IndexClient}.
 */
@NullMarked
package coffer.node.index.call;

import org.jspecify.annotations.NullMarked;
