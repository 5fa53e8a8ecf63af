/** Access points: their records, and the requests that are addressed to them. */
@NullMarked
package coffer.http.s3.accesspoint;

import org.jspecify.annotations.NullMarked;
