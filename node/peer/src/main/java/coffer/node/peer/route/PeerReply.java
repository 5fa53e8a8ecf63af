package coffer.node.peer.route;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;

/** The outcome of a call to one of several nodes. */
public sealed interface PeerReply<A> {

  Member node();

  /** The node has carried out the call. */
  record Answered<A>(Member node, A value) implements PeerReply<A> {}

  /** There is no usable reply. */
  record Failed<A>(Member node, PeerException failure) implements PeerReply<A> {}
}
