@NullMarked
package coffer.node.cluster.health;

import org.jspecify.annotations.NullMarked;
