/** The detection of replicas that went back in time or have applied other entries. */
@NullMarked
package coffer.node.index.history;

import org.jspecify.annotations.NullMarked;
