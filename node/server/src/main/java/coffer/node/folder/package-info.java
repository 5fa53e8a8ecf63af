/** The parts of a data folder, and their mirrors on other drives. */
@NullMarked
package coffer.node.folder;

import org.jspecify.annotations.NullMarked;
