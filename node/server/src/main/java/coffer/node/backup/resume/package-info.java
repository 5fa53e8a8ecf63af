/** What interrupted commands leave behind, so that the next one goes on where they stopped. */
@NullMarked
package coffer.node.backup.resume;

import org.jspecify.annotations.NullMarked;
