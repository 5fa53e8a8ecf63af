@NullMarked
package coffer.node.start.trace;

import org.jspecify.annotations.NullMarked;
