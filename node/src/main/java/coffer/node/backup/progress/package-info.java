/** What long commands say while they work. */
@NullMarked
package coffer.node.backup.progress;

import org.jspecify.annotations.NullMarked;
