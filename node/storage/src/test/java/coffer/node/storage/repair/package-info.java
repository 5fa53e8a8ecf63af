@NullMarked
package coffer.node.storage.repair;

import org.jspecify.annotations.NullMarked;
