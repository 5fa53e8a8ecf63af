/**
 * The progress of the conversion of earlier releases' rows, as the database and the status see it.
 */
@NullMarked
package coffer.node.index.conversion;

import org.jspecify.annotations.NullMarked;
