/** Directories of the node's own file system that access points serve as objects. */
@NullMarked
package coffer.node.object.filesystem;

import org.jspecify.annotations.NullMarked;
