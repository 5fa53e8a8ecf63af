/**
 * The trusted time for irreversible actions, which no single wrong clock can change. Begin with
 * {@link coffer.node.runtime.clock.NodeClock}.
 */
@NullMarked
package coffer.node.runtime.clock;

import org.jspecify.annotations.NullMarked;
