/** The source and the target of an import: requests, retries and listings. */
@NullMarked
package coffer.node.importer.side;

import org.jspecify.annotations.NullMarked;
