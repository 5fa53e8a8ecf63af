/**
 * The repair of this node's pieces, that is, of its copies and shards of blobs.
 *
 * <h2>The fault</h2>
 *
 * <p>Redundancy wears away unnoticed. A write is acknowledged by a quorum, so a slow node never
 * gets its piece; a drive is replaced by an empty one; bytes rot on the disk. Reads go on working,
 * until one more failure takes the last piece that was needed. A careless repair is a fault too: it
 * can spread wrong bytes, or delete a piece because another node seemed to have it.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>Each node builds what it lacks itself. It compares the index with its catalogue, so it
 *       needs no log of missed writes, and a restart loses nothing ({@code Comparisons}).
 *   <li>A piece is built from sources whose checksums hold. A shard, or a copy that was decoded, is
 *       stored only if it matches the sums that the shards record, and new parity only if it
 *       decodes to the data ({@link coffer.node.storage.rebuild.Rebuilder}). As a last resort, this
 *       node's own damaged shard is read unchecked; what is built from it must match those sums too
 *       ({@code ShardRescue}).
 *   <li>A surplus piece is deleted only when the nodes that should hold the blob confirm their
 *       pieces ({@link coffer.node.storage.rebuild.Surplus}), and the layout and the drives have
 *       been unchanged for a while ({@code Deletions}).
 *   <li>A node stops confirming a piece before it asks whether it may delete it, so no two nodes
 *       delete on each other's word ({@code RepairHandler}).
 *   <li>While the list of blobs or the catalogue is incomplete, nothing is deleted, and the node
 *       does not report that it is complete.
 *   <li>The repair never deletes a blob because no row names it. Only the {@link
 *       coffer.node.storage.quarantine.Sweep} does.
 *   <li>A node without a replica of a group is told of its new blobs, or that it may have missed
 *       some ({@code BlobNotices}).
 * </ol>
 *
 * <p>{@code SurplusCheck} checks the third and fourth again before each deletion.
 *
 * <p>Begin with {@link coffer.node.storage.repair.Healing}, then {@code Comparisons}, {@code
 * RepairPass} and {@code Repairs}. {@link coffer.node.storage.repair.Scrub} finds the damage that
 * no read meets.
 */
@NullMarked
package coffer.node.storage.repair;

import org.jspecify.annotations.NullMarked;
