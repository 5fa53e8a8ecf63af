@NullMarked
package coffer.node.check;

import org.jspecify.annotations.NullMarked;
