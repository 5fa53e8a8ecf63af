/** The S3 operations, one class each, and the reading of their bodies. */
@NullMarked
package coffer.http.s3.operation;

import org.jspecify.annotations.NullMarked;
