/**
 * What replaces the parts of a node that own sockets or ask the real machine. The calls between
 * nodes are in {@link coffer.node.peer.SimulatedPeerNetwork}, which needs that package's classes.
 */
@NullMarked
package coffer.simulation.standin;

import org.jspecify.annotations.NullMarked;
