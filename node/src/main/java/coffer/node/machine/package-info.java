/**
 * What a node has of its machine or container, and the sizes of caches and pools that follow from
 * it (decision 38). Begin with {@link coffer.node.machine.Machine}.
 */
@NullMarked
package coffer.node.machine;

import org.jspecify.annotations.NullMarked;
