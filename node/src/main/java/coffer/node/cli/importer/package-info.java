/** The command {@code coffer import}, a client of the store that it copies from and of Coffer. */
@NullMarked
package coffer.node.cli.importer;

import org.jspecify.annotations.NullMarked;
