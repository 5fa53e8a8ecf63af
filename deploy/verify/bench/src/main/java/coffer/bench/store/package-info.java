/**
 * The growth run: what a node's memory, start and background work cost as its store grows. Begin
 * with {@link coffer.bench.store.StoreGrowth}.
 */
@NullMarked
package coffer.bench.store;

import org.jspecify.annotations.NullMarked;
