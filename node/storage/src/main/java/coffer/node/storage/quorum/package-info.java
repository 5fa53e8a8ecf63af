/**
 * The state machine that decides when a blob is durable. It is pure: an event goes in, and the next
 * state and a list of effects come out. It has no clock, thread, lock or future.
 *
 * <p>A blob is written as <i>pieces</i>, of which any k give it back. A <i>stripe</i> is k chunks,
 * and each piece gets one <i>cell</i> of it. Copies are the case k = 1: a stripe is one chunk, and
 * that chunk is the cell of every copy.
 *
 * <p>Read {@link coffer.node.storage.quorum.WriteState} for the states, {@link
 * coffer.node.storage.quorum.Quorum} for the rule, and {@link
 * coffer.node.storage.quorum.Transition} for what each event does. {@code QuorumWriter} of the
 * package {@code write} feeds the events and carries out the effects.
 */
@NullMarked
package coffer.node.storage.quorum;

import org.jspecify.annotations.NullMarked;
