/** The writing of a version to another store, which import and replication share. */
@NullMarked
package coffer.node.config.remote.copy;

import org.jspecify.annotations.NullMarked;
