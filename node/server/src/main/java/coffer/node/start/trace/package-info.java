/** Traces of requests by OpenTelemetry. Its classes are loaded only when traces are switched on. */
@NullMarked
package coffer.node.start.trace;

import org.jspecify.annotations.NullMarked;
