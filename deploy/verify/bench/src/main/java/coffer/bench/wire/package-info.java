/** The S3 client, with HTTP connections and SigV4 signatures. */
@NullMarked
package coffer.bench.wire;

import org.jspecify.annotations.NullMarked;
