@NullMarked
package coffer.node.storage.journal;

import org.jspecify.annotations.NullMarked;
