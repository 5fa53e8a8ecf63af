/**
 * The counting of blobs by the pieces that really exist. It only looks: repair is in {@link
 * coffer.node.storage.repair}. Begin with {@link coffer.node.cluster.census.Census}.
 */
@NullMarked
package coffer.node.cluster.census;

import org.jspecify.annotations.NullMarked;
