/** Measurements of failover and healing. */
@NullMarked
package coffer.rig.measure;

import org.jspecify.annotations.NullMarked;
