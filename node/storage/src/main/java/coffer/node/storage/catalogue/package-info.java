/**
 * The stored form of a chunk store's catalogue, which is derived from its blobs and can always be
 * built again. Begin with {@link coffer.node.storage.catalogue.CatalogueRows}.
 */
@NullMarked
package coffer.node.storage.catalogue;

import org.jspecify.annotations.NullMarked;
