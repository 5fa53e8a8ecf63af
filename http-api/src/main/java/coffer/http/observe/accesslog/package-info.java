/** The access log, in the format of Amazon S3's server access log. */
@NullMarked
package coffer.http.observe.accesslog;

import org.jspecify.annotations.NullMarked;
