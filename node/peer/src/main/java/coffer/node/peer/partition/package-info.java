/**
 * The partitions of blobs, and the two sides that repair compares by them: the index's {@link
 * coffer.node.peer.partition.BlobList} of what should exist, and a node's {@link
 * coffer.node.peer.partition.Catalogue} of what it holds.
 */
@NullMarked
package coffer.node.peer.partition;

import org.jspecify.annotations.NullMarked;
