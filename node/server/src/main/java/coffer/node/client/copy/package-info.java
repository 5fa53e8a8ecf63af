/** The writing of a version to another store, which import and replication share. */
@NullMarked
package coffer.node.client.copy;

import org.jspecify.annotations.NullMarked;
