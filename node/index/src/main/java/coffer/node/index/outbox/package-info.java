/** The events that commit with their changes: who gets one, their outboxes, and the bounds. */
@NullMarked
package coffer.node.index.outbox;

import org.jspecify.annotations.NullMarked;
