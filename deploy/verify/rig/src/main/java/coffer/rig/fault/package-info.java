/** Fault schedules and the injection of faults into local clusters. */
@NullMarked
package coffer.rig.fault;

import org.jspecify.annotations.NullMarked;
