@NullMarked
package coffer.node.pace;

import org.jspecify.annotations.NullMarked;
