/**
 * Years in the life of a large cluster, without disks or actors: the real decisions of layout,
 * repair and drives, and a checker of their results.
 */
@NullMarked
package coffer.node.storage.simulation;

import org.jspecify.annotations.NullMarked;
