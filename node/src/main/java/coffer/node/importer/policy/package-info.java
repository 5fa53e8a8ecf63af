/** The translation of other stores' policies into policies that mean the same in Coffer. */
@NullMarked
package coffer.node.importer.policy;

import org.jspecify.annotations.NullMarked;
