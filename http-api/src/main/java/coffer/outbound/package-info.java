/** Outgoing HTTP: the one client, with its certificate authorities, proxies and timeouts. */
@NullMarked
package coffer.outbound;

import org.jspecify.annotations.NullMarked;
