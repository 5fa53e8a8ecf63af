/**
 * The comparison behind {@code --verify}. It reads both sides as any S3 client would, and uses no
 * code that decides what a copy writes, so that a mistake of the copy is not made twice.
 */
@NullMarked
package coffer.node.importer.verify;

import org.jspecify.annotations.NullMarked;
