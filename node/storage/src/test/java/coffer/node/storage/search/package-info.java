@NullMarked
package coffer.node.storage.search;

import org.jspecify.annotations.NullMarked;
