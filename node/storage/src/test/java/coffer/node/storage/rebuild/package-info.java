@NullMarked
package coffer.node.storage.rebuild;

import org.jspecify.annotations.NullMarked;
