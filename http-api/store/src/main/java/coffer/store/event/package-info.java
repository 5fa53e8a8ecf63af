/** Events about objects, the outboxes in which they wait, and the targets that they go to. */
@NullMarked
package coffer.store.event;

import org.jspecify.annotations.NullMarked;
