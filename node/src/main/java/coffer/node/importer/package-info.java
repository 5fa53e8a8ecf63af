/** The command {@code coffer import}, a client of the store that it copies from and of Coffer. */
@NullMarked
package coffer.node.importer;

import org.jspecify.annotations.NullMarked;
