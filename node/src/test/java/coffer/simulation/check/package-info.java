/** What a simulated cluster must do, judged by its drives, its status and its log. */
@NullMarked
package coffer.simulation.check;

import org.jspecify.annotations.NullMarked;
