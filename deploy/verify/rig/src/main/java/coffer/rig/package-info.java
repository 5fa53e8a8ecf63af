/** The chaos rig, which tests the consistency and durability of clusters under load and faults. */
@NullMarked
package coffer.rig;

import org.jspecify.annotations.NullMarked;
