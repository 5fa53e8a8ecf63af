/** The way in which the files of large blobs are written. */
@NullMarked
package coffer.node.storage.file;

import org.jspecify.annotations.NullMarked;
