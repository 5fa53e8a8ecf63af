/** The reports as text, CSV and HTML. */
@NullMarked
package coffer.bench.report;

import org.jspecify.annotations.NullMarked;
