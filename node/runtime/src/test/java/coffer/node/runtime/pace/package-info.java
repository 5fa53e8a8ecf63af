@NullMarked
package coffer.node.runtime.pace;

import org.jspecify.annotations.NullMarked;
