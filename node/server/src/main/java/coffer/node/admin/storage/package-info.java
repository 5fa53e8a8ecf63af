/** The operations of the admin API about nodes and their storage. */
@NullMarked
package coffer.node.admin.storage;

import org.jspecify.annotations.NullMarked;
