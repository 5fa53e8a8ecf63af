/**
 * The parts of a data folder (keys, log, index, chunks), which may lie on different disks, and the
 * check that they belong together. Begin with {@link coffer.node.folder.part.StoreParts}.
 */
@NullMarked
package coffer.node.folder.part;

import org.jspecify.annotations.NullMarked;
