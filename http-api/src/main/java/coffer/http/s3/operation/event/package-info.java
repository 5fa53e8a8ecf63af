/** The operations of events: a bucket's notification configuration, and listening to a bucket. */
@NullMarked
package coffer.http.s3.operation.event;

import org.jspecify.annotations.NullMarked;
