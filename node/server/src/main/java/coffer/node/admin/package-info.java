/**
 * The admin API on a node's socket and between nodes, and its client. Begin with {@link
 * coffer.node.admin.AdminClient}.
 */
@NullMarked
package coffer.node.admin;

import org.jspecify.annotations.NullMarked;
