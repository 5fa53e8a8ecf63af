/** Authorization: the evaluation of policies and session modes for S3 requests. */
@NullMarked
package coffer.http.s3.access;

import org.jspecify.annotations.NullMarked;
