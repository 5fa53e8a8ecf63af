@NullMarked
package coffer.node.runtime.mark;

import org.jspecify.annotations.NullMarked;
