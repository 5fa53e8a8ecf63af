/**
 * The thread pools of the node's Pekko dispatchers: for requests and socket I/O, and for blocking
 * tasks; and what a periodic task needs to go on after a failure. The pools are configured in
 * {@code application.conf} and {@code reference.conf}. Begin with {@link
 * coffer.node.runtime.dispatch.RequestThreads}.
 */
@NullMarked
package coffer.node.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
