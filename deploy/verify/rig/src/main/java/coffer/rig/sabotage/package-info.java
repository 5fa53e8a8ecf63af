/** Bugs planted into nodes at class load time, to test the rig itself. */
@NullMarked
package coffer.rig.sabotage;

import org.jspecify.annotations.NullMarked;
