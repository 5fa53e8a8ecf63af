/**
 * Parsers and writers of S3's headers and parameters: conditions, ranges, dates, checksums,
 * versions and metadata.
 */
@NullMarked
package coffer.http.s3.header;

import org.jspecify.annotations.NullMarked;
