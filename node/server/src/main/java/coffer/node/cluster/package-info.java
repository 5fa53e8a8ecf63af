/**
 * What makes nodes one store: each zone's Pekko cluster, and in the packages below it joining,
 * voters, health, recovery and key rotation. Begin with {@link coffer.node.cluster.ZoneCluster}.
 */
@NullMarked
package coffer.node.cluster;

import org.jspecify.annotations.NullMarked;
