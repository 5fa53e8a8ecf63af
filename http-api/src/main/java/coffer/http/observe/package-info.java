/** The records of what happened in a store: audit log, access logs and inventory reports. */
@NullMarked
package coffer.http.observe;

import org.jspecify.annotations.NullMarked;
