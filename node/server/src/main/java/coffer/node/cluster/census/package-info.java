/**
 * The census, which counts a group's blobs by the pieces that the nodes really hold. The status
 * takes its numbers of degraded, unavailable and lost blobs from it.
 *
 * <h2>The fault</h2>
 *
 * <p>Each node knows which pieces it lacks, but not what that means for a blob. Two nodes that each
 * lack one shard may leave two blobs degraded, or one blob unreadable. A wrong count misleads an
 * operator in either direction: into stopping a node that has the last readable piece, or into
 * giving up data that is only on a node that is down. Asking every node about every blob would be
 * exact but slow, and pieces are written, moved and deleted while the count runs.
 *
 * <h2>Invariants</h2>
 *
 * <p>The numbers in parentheses are those of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>The census deletes and moves nothing. At most it asks a node to read a piece again, and
 *       {@code coffer.node.storage.repair} acts on the result.
 *   <li>A blob counts as readable only with one sound copy, or k different sound shards of one
 *       code. Copies and shards are not added up ({@link BlobVerdict}, {@code PieceSet}, G5a).
 *       <em>Sound</em> means complete and not known to be damaged: a count does not read the data.
 *   <li>An unreadable blob counts as lost only if all drives and all nodes, apart from joining
 *       ones, have answered. Otherwise it is unavailable ({@link Holdings}, {@link BlobVerdict},
 *       G5a).
 *   <li>Before a blob counts as unreadable, the nodes are asked a second time, since a piece that
 *       moves can be missed at both ends ({@link Holdings}). Its row is read again too, since its
 *       object may have been deleted ({@code CensusRun}).
 *   <li>A blob that is readable only with the help of read-only drives counts as at risk, however
 *       many pieces these hold ({@link Holdings}).
 *   <li>Digests stand in for questions about single blobs only where the answering node has the
 *       same members, layout and list of blobs as the counting node ({@link OwnShare}, {@link
 *       ShareQuestion}, G5). A node without a replica of the group may have a newer list.
 *   <li>A count holds for one <em>basis</em>: the layout, the members, the silent nodes and the
 *       absent drives. It is dropped when the basis changes. A count that found no trouble is also
 *       dropped when a piece is reported missing or damaged ({@link CensusTaker}).
 *   <li>The estimates during a long count are marked as such, and never extrapolate unreadable
 *       blobs ({@code CensusTally}).
 * </ol>
 *
 * <p>Begin with {@link BlobCensus}, the result, and {@link BlobVerdict}, which gives one blob its
 * state. {@link CensusTaker} repeats a {@code CensusRun} for as long as {@code CensusDuties} in the
 * package {@code report} gives this node the duty. A count first compares digests through {@code
 * Agreements}, and then has {@link Holdings} ask about the remaining blobs. {@link ClusterCopies}
 * carries the questions between nodes, and {@link OwnCopies} answers them.
 */
@NullMarked
package coffer.node.cluster.census;

import org.jspecify.annotations.NullMarked;
