/**
 * The judgement of a store's health, and its text. {@link
 * coffer.node.cluster.status.ClusterStatus#of} is a pure function from the nodes' reports and the
 * answering node's own facts to the status, and {@code AllConditions} lists the sources of its
 * conditions. {@link coffer.node.cluster.status.StopCheck} and {@link
 * coffer.node.cluster.status.StoreProbes} decide from the status alone.
 */
@NullMarked
package coffer.node.cluster.status;

import org.jspecify.annotations.NullMarked;
