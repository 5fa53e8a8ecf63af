/**
 * The way to call another node. A {@link PeerRoute} declares a call once for both sides: its path,
 * the codecs of request and reply, and its timeout. It asks one node or many, and turns a function
 * into a {@link coffer.node.peer.Responder}. A {@link StreamRoute} does so for a reply of any
 * length.
 *
 * <p>To add a call, add its path to {@link coffer.node.peer.PeerPath}, declare the route beside the
 * code that uses it, serve its responder at the node's start, and describe it in {@code
 * docs/design/formats.md}. Nodes of the release before refuse it, so the caller must do without.
 */
@NullMarked
package coffer.node.peer.route;

import org.jspecify.annotations.NullMarked;
