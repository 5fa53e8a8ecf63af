/**
 * What a node has of its machine or container, and the sizes of caches and pools that follow from
 * it (decision 38). Begin with {@link coffer.node.runtime.machine.Machine}.
 */
@NullMarked
package coffer.node.runtime.machine;

import org.jspecify.annotations.NullMarked;
