@NullMarked
package coffer.metrics;

import org.jspecify.annotations.NullMarked;
