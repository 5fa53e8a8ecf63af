@NullMarked
package coffer.node.object.lifecycle;

import org.jspecify.annotations.NullMarked;
