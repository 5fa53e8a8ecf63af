/**
 * The replacement of the certificate authority while the store serves. Every node has the
 * authority's key, so only a new authority shuts out whoever has stolen a data folder. Begin with
 * {@link coffer.node.cluster.authority.AuthorityRotation}, which leads the members through the
 * {@linkplain coffer.node.peer.tls.AuthorityState.Phase phases}.
 *
 * <ul>
 *   <li>No node enters a phase until all have stored the one before. Any two nodes can therefore
 *       connect at any time, wherever a rotation is interrupted.
 *   <li>The new key is only ever sent to the address of a member, wrapped by the root key. It is in
 *       no answer and no index row, since a thief can ask in any member's name until the end.
 *   <li>The coordinator stores nothing. Any node can resume from what the members report.
 * </ul>
 */
@NullMarked
package coffer.node.cluster.authority;

import org.jspecify.annotations.NullMarked;
