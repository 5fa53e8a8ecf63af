/** The soak: short runs on small clusters, one seed after the other. */
@NullMarked
package coffer.rig.soak;

import org.jspecify.annotations.NullMarked;
