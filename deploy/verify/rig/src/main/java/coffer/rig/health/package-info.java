/** The comparison of the health that nodes report with the truth about processes and disks. */
@NullMarked
package coffer.rig.health;

import org.jspecify.annotations.NullMarked;
