/** The delivery of events to webhooks: at least once, and in order for each key. */
@NullMarked
package coffer.http.event.webhook;

import org.jspecify.annotations.NullMarked;
