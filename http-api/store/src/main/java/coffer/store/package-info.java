/**
 * What a store is, without a protocol: its model, its interfaces and its failures. The front ends
 * use the interfaces, and a node implements them.
 */
@NullMarked
package coffer.store;

import org.jspecify.annotations.NullMarked;
