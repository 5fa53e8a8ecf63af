/**
 * The repair of this node's pieces: missing, damaged and surplus ones. Begin with {@link
 * coffer.node.storage.repair.Healing}, then {@link coffer.node.storage.repair.Comparisons}, {@link
 * coffer.node.storage.repair.RepairPass} and {@link coffer.node.storage.repair.Repairs}.
 */
@NullMarked
package coffer.node.storage.repair;

import org.jspecify.annotations.NullMarked;
