/** The operations on buckets, and CreateSession: one class each. */
@NullMarked
package coffer.http.s3.operation.bucket;

import org.jspecify.annotations.NullMarked;
