/** The comparison and the copy of a bucket's objects, with all their versions. */
@NullMarked
package coffer.node.importer.object;

import org.jspecify.annotations.NullMarked;
