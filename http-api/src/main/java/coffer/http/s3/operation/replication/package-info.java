/** Coffer's own operations on replication: its status, and resyncs. */
@NullMarked
package coffer.http.s3.operation.replication;

import org.jspecify.annotations.NullMarked;
