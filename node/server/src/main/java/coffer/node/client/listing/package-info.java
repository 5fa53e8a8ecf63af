/** The versions in the buckets of another store, read from its listings. */
@NullMarked
package coffer.node.client.listing;

import org.jspecify.annotations.NullMarked;
