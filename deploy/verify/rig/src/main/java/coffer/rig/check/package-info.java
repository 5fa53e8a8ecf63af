/** Checks of histories and disks for violations of consistency, durability and encryption. */
@NullMarked
package coffer.rig.check;

import org.jspecify.annotations.NullMarked;
