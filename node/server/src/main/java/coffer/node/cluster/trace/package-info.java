/** The search for the slow part: traces of requests, and the latency of drives and peers. */
@NullMarked
package coffer.node.cluster.trace;

import org.jspecify.annotations.NullMarked;
