@NullMarked
package coffer.node.object.dependents;

import org.jspecify.annotations.NullMarked;
