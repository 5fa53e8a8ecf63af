@NullMarked
package coffer.node.cluster.presence;

import org.jspecify.annotations.NullMarked;
