/**
 * The S3 API: from an authenticated request to a call of the store. Begin with {@link
 * coffer.http.s3.routing.Router}.
 */
@NullMarked
package coffer.http.s3;

import org.jspecify.annotations.NullMarked;
