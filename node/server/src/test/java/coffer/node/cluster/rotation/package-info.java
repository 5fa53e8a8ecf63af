/** Tests of the rotation of the root key. */
@NullMarked
package coffer.node.cluster.rotation;

import org.jspecify.annotations.NullMarked;
