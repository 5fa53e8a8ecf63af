/**
 * The interfaces between S3 operations and storage: objects, versions, multipart uploads and their
 * metadata.
 */
@NullMarked
package coffer.store.object;

import org.jspecify.annotations.NullMarked;
