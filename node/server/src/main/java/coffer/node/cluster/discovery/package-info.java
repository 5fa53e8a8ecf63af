/** How nodes find each other at new addresses, and tell a node that has moved from a clone. */
@NullMarked
package coffer.node.cluster.discovery;

import org.jspecify.annotations.NullMarked;
