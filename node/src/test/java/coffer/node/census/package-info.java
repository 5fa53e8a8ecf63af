@NullMarked
package coffer.node.census;

import org.jspecify.annotations.NullMarked;
