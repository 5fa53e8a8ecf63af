/** The one class that the simulation adds to {@code java.base}, so that the JDK can call it. */
@NullMarked
package coffer.simulation.jvm.hook;

import org.jspecify.annotations.NullMarked;
