@NullMarked
package coffer.node.cluster.census;

import org.jspecify.annotations.NullMarked;
