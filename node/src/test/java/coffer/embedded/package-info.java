/**
 * Programs that start a node in their own process, one for each release. Each compiles against its
 * release, so change the product and not the program when one breaks.
 */
@NullMarked
package coffer.embedded;

import org.jspecify.annotations.NullMarked;
