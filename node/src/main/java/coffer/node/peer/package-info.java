/**
 * What all layers know of other nodes: the members, and calls to them over mutual TLS. The packages
 * below it have certificates, the feature level, and the placement of blobs. Begin with {@link
 * coffer.node.peer.Member} and {@link coffer.node.peer.PeerCalls}.
 */
@NullMarked
package coffer.node.peer;

import org.jspecify.annotations.NullMarked;
