/** The search for keys that MinIO serves, but leaves out of its listings. */
@NullMarked
package coffer.node.importer.hidden;

import org.jspecify.annotations.NullMarked;
