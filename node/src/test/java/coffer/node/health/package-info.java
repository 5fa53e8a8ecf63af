@NullMarked
package coffer.node.health;

import org.jspecify.annotations.NullMarked;
