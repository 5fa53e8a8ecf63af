@NullMarked
package coffer.node.storage.quarantine;

import org.jspecify.annotations.NullMarked;
