/**
 * The rows of the index, independent of their storage: keys, value codecs, cursors and changes.
 * Begin with {@link coffer.node.index.row.RowKeys} and {@link coffer.node.index.row.RowChanges}.
 */
@NullMarked
package coffer.node.index.row;

import org.jspecify.annotations.NullMarked;
