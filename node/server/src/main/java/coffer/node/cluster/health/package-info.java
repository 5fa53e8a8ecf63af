/**
 * The watch over a running node's health: it gathers what {@link coffer.node.cluster.status}
 * decides from. Begin with {@link coffer.node.cluster.health.NodeHealth}.
 */
@NullMarked
package coffer.node.cluster.health;

import org.jspecify.annotations.NullMarked;
