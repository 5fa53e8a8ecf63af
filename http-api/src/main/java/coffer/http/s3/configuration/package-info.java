/** The parsers of bucket configurations that only the S3 API applies or checks. */
@NullMarked
package coffer.http.s3.configuration;

import org.jspecify.annotations.NullMarked;
