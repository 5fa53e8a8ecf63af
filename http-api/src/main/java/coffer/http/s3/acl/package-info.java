/** The ACLs that requests ask for: canned, in headers, or in a body. */
@NullMarked
package coffer.http.s3.acl;

import org.jspecify.annotations.NullMarked;
