/** The names that release 0.2.0 had for the public API in {@code coffer.logfile}. */
@NullMarked
package coffer.http.logfile;

import org.jspecify.annotations.NullMarked;
