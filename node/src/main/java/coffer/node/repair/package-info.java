/**
 * The repair of this node's blobs: missing, damaged and surplus ones. Begin with {@link
 * coffer.node.repair.Healing}, then {@link coffer.node.repair.Comparisons}, {@link
 * coffer.node.repair.RepairPass} and {@link coffer.node.repair.Repairs}.
 */
@NullMarked
package coffer.node.repair;

import org.jspecify.annotations.NullMarked;
