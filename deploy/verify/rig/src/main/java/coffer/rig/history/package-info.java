/** The history of all calls and outcomes, with the times of one clock. */
@NullMarked
package coffer.rig.history;

import org.jspecify.annotations.NullMarked;
