/** The targets of event notifications, and the calls to webhooks. */
@NullMarked
package coffer.http.event;

import org.jspecify.annotations.NullMarked;
