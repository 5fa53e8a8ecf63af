package coffer.node.cluster.report;

/**
 * The latest change of keys, users or policies that a node has heard of, exchanged as JSON.
 *
 * @param index in the region's log; a replica that has applied this entry has the change
 * @param ageMillis the time since a node that has the change last heard from the region's leader
 */
public record LatestKeyChange(long index, long ageMillis) {}
