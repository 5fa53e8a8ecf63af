@NullMarked
package coffer.node.object.hold;

import org.jspecify.annotations.NullMarked;
