/** The API of CloudTrail: the search in the audit log. */
@NullMarked
package coffer.http.observe.trail;

import org.jspecify.annotations.NullMarked;
