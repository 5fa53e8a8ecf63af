/**
 * What all layers know of other nodes: the members, and calls to them over mutual TLS. The packages
 * below it have the certificates, the feature level, and the partitions and placement of blobs.
 *
 * <h2>The fault</h2>
 *
 * <p>A call that gets no answer may or may not have been carried out, and a caller that guesses
 * wrongly repeats a write or deletes what was committed. A node that is frozen looks like one that
 * is merely busy. Calls that wait for it can use up the connections and the memory that other calls
 * need, until healthy nodes look down too. An address may lead to another node than it did before,
 * and a node that was removed still has a valid certificate and open connections.
 *
 * <h2>Invariants</h2>
 *
 * <p>The numbers in parentheses are those of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>A call is sent at most once ({@link HttpPeerCalls}). Its failure says whether it did not
 *       reach the handler, was refused, or has an unknown outcome ({@link PeerException}, {@code
 *       PeerExchange}). Only the caller decides whether to repeat it.
 *   <li>The connection of a call that timed out after it was sent is closed, so a late answer
 *       cannot pass for that of the next call ({@code PeerExchange}).
 *   <li>A call is sent only after the server's certificate has named the intended node and zone
 *       ({@code TlsConnection}). A handler gets calls only from nodes with a certificate of this
 *       cluster, unless {@link PeerPath} opens its path to anyone ({@link PeerServer}, C11).
 *   <li>Membership is checked for each call, and on the ports of Raft and Pekko for each TLS
 *       record, so a removal also ends the use of open connections ({@link PeerGate}, {@link
 *       RevocableTls}, C5e). The newest known roster decides who is a member ({@link Rosters}).
 *       Only the few paths that a node needs to join are open to others ({@link PeerPath}). A
 *       member whose release is too old is refused in the same way.
 *   <li>Each kind of {@link PeerTraffic} has its own connections, so status and index calls never
 *       wait for those of chunks (G5b).
 *   <li>A late call does not make a node count as down. It counts as silent only when it has
 *       answered nothing for two seconds, not even probes, and pauses of this node do not count
 *       ({@code Liveness}, G5b).
 *   <li>Connections, handshakes, waiting callers and the memory for the bodies of calls are
 *       limited. A call beyond a limit waits, or fails without being carried out ({@code PeerPool},
 *       {@link PeerServer}).
 * </ol>
 *
 * <p>Begin with {@link Member}, {@link PeerPath} and the package {@code route}, which are all that
 * most callers need. The client is {@link HttpPeerCalls}, with a {@code PeerExchange} for each
 * call. The server is {@link PeerServer}, with a {@code PeerChannel} for each connection.
 */
@NullMarked
package coffer.node.peer;

import org.jspecify.annotations.NullMarked;
