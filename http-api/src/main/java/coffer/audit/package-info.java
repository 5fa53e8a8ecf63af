/** The audit log: its records, their chain of hashes, and the search in them. */
@NullMarked
package coffer.audit;

import org.jspecify.annotations.NullMarked;
