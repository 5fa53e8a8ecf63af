/** The assembly of what takes events out of the outboxes. */
@NullMarked
package coffer.node.start.event;

import org.jspecify.annotations.NullMarked;
