/** The table of S3 operations, and the choice of one for a request. */
@NullMarked
package coffer.http.s3.routing;

import org.jspecify.annotations.NullMarked;
