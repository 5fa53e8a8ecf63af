/**
 * Inventory reports: regular lists of a bucket's objects, delivered to a bucket. Begin with {@link
 * coffer.http.observe.inventory.InventoryRun}.
 */
@NullMarked
package coffer.http.observe.inventory;

import org.jspecify.annotations.NullMarked;
