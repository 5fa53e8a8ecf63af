/** The verdict on a run, as a text page. */
@NullMarked
package coffer.rig.verdict;

import org.jspecify.annotations.NullMarked;
