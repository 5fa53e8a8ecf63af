/**
 * The replicated log, as the index uses it. Begin with {@link coffer.node.index.log.ReplicatedLog}
 * and its state machine, {@link coffer.node.index.log.LogApplier}.
 */
@NullMarked
package coffer.node.index.log;

import org.jspecify.annotations.NullMarked;
