/** The cost and the speed of events and of replication, on servers that are started for it. */
@NullMarked
package coffer.bench.event;

import org.jspecify.annotations.NullMarked;
