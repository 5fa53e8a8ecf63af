/** Log files that a thread of their own writes and that are replaced when they are full or old. */
@NullMarked
package coffer.logfile;

import org.jspecify.annotations.NullMarked;
