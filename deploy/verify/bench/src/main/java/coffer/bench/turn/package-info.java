/** Measurements of servers in alternating turns. */
@NullMarked
package coffer.bench.turn;

import org.jspecify.annotations.NullMarked;
