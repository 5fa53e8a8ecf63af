/** The versions in the buckets of another store, read from its listings. */
@NullMarked
package coffer.node.config.remote.listing;

import org.jspecify.annotations.NullMarked;
