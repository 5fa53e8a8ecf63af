/**
 * The counting of blobs by the copies that really exist. It only looks: repair is in {@link
 * coffer.node.repair}. Begin with {@link coffer.node.census.Census}.
 */
@NullMarked
package coffer.node.census;

import org.jspecify.annotations.NullMarked;
