/** Outboxes as queues: who may use one, which messages are hidden, and waiting for the next. */
@NullMarked
package coffer.store.event.queue;

import org.jspecify.annotations.NullMarked;
