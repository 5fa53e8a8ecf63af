/**
 * What this node knows of the others: whether each is up, slow or down, and which links to it work.
 *
 * <p>{@link coffer.node.cluster.presence.PeerTable} has one row of evidence for each other member,
 * and makes all these judgements. {@link coffer.node.cluster.presence.PeerMonitor} fills it: it
 * asks each node for its report once a second, and reads the signs that the transport, Raft and
 * {@link coffer.node.cluster.presence.PortProbes} have seen. The status, the choice of nodes to
 * mark out, the hand-over of leadership and the schedule of discovery all read the table.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>A late report only makes a node slow. It is down if it refuses, if nobody has had a sign of
 *       it for seconds, or if it has sent no report for long (G5b in {@code
 *       docs/design/invariants.md}).
 *   <li>Only the time for which this node has run counts against another.
 * </ol>
 */
@NullMarked
package coffer.node.cluster.presence;

import org.jspecify.annotations.NullMarked;
