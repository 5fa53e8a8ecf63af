/** What commands do to a stopped node's data folder: restore it, or move its root key. */
@NullMarked
package coffer.node.cli.folder;

import org.jspecify.annotations.NullMarked;
