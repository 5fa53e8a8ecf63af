/**
 * The processes of the servers that benchmarks start. Nodes start through their launcher, as a
 * user's do. The lab's cluster is not used, because its relays and its agent would be measured too.
 */
@NullMarked
package coffer.bench.server;

import org.jspecify.annotations.NullMarked;
