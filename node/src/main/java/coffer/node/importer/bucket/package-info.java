/**
 * The settings of buckets: read from the source or from MinIO's export, and written to the target.
 */
@NullMarked
package coffer.node.importer.bucket;

import org.jspecify.annotations.NullMarked;
