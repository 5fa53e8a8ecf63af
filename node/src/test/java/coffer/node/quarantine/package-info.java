@NullMarked
package coffer.node.quarantine;

import org.jspecify.annotations.NullMarked;
