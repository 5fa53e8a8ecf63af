/**
 * The list of a group's blobs for a node that has no replica of the group.
 *
 * <h2>The fault</h2>
 *
 * <p>The sweep deletes the blobs that no row names. A node without the rows has to ask other nodes,
 * and "no such blob" is also what a replica would say that is behind, has restarted with older
 * rows, is being refilled or has another history. A timeout, a refusal or half an answer can look
 * like an empty list too. Any of these, taken at its word, would delete the data of live objects.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>Only a whole, well-formed answer counts. Everything else is an exception, also the refusal
 *       by a release that lacks these calls ({@code ReplicaCalls}, {@code ListCodec}).
 *   <li>A replica answers only after it has passed a barrier for the caller, and only until it
 *       restarts. Its answers thus include every write that was acknowledged before that barrier
 *       ({@link ListHandler}).
 *   <li>A replica refuses while its list is being built or its rows are being replaced ({@link
 *       ReplicaList}).
 *   <li>For the sweep, every replica of the group must pass the barrier, and none may know of
 *       another history or of lost entries. No replica stands in for one that fails ({@link
 *       Purpose}).
 *   <li>An answer counts only if the groups that may place blobs on the node, and the nodes of
 *       their replicas, are still those that were asked. A sweep keeps the same ones from its first
 *       question to its last deletion ({@link coffer.node.peer.partition.CheckedBlobList}).
 *   <li>Each call has a limit: the digests, a page, a batch of IDs, or a second of a scan. Only the
 *       last look before a deletion scans the rows, and it returns just the blobs in question.
 * </ol>
 *
 * <p>Begin with {@link RemoteBlobList}, which has the questions, then {@code ReplicaCalls}, which
 * decides whose answer counts, and {@link ListHandler}. {@link
 * coffer.node.peer.partition.DirectoryBlobList} combines the lists of all groups.
 */
@NullMarked
package coffer.node.peer.partition.remote;

import org.jspecify.annotations.NullMarked;
