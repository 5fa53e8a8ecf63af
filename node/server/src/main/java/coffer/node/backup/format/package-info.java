/** The files of a backup: manifest, lists of blobs, packs, and the locks of their place. */
@NullMarked
package coffer.node.backup.format;

import org.jspecify.annotations.NullMarked;
