/** A run's events and its second site: their writers, receivers, outages and checks. */
@NullMarked
package coffer.rig.event;

import org.jspecify.annotations.NullMarked;
