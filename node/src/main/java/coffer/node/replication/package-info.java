/**
 * The sending of versions to other sites, by virtual threads that block. Begin with {@link
 * coffer.node.replication.Replicator}.
 */
@NullMarked
package coffer.node.replication;

import org.jspecify.annotations.NullMarked;
