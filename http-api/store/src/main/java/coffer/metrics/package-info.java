/** The metrics of a node, in the format of Prometheus. */
@NullMarked
package coffer.metrics;

import org.jspecify.annotations.NullMarked;
