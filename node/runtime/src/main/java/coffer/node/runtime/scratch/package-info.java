/** Room on disk for what a command has to remember, and what would not fit its heap. */
@NullMarked
package coffer.node.runtime.scratch;

import org.jspecify.annotations.NullMarked;
