/**
 * The pace of background work: as fast as the latency of the store's clients allows, between a
 * floor and a cap. Work calls a {@link coffer.node.runtime.pace.Throttle} of the node's {@link
 * coffer.node.runtime.pace.Pacing}.
 */
@NullMarked
package coffer.node.runtime.pace;

import org.jspecify.annotations.NullMarked;
