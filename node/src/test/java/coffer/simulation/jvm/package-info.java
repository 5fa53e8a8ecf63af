/**
 * A JVM in which methods of the JDK, of libraries and of the product can be replaced. {@link
 * coffer.simulation.jvm.PatchedJvm} starts it, {@link coffer.simulation.jvm.Patch} says what is
 * replaced, and {@code Rewriter} changes the bytecode.
 */
@NullMarked
package coffer.simulation.jvm;

import org.jspecify.annotations.NullMarked;
