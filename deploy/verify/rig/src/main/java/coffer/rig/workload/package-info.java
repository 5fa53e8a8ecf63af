/** The clients and their random operations. */
@NullMarked
package coffer.rig.workload;

import org.jspecify.annotations.NullMarked;
