/** Websites in buckets, see the AWS page "Hosting a static website using Amazon S3". */
@NullMarked
package coffer.http.s3.website;

import org.jspecify.annotations.NullMarked;
