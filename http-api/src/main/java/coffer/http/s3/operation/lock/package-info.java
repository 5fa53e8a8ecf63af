/** The Object Lock operations of the S3 API, one class each. */
@NullMarked
package coffer.http.s3.operation.lock;

import org.jspecify.annotations.NullMarked;
