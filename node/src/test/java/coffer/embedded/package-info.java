/**
 * A program that starts a node in its own process. It compiles against the last release too, so
 * change the product and not the program when it breaks.
 */
@NullMarked
package coffer.embedded;

import org.jspecify.annotations.NullMarked;
