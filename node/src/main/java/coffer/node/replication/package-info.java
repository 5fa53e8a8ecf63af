/** The sending of versions to other sites, by virtual threads that block. */
@NullMarked
package coffer.node.replication;

import org.jspecify.annotations.NullMarked;
