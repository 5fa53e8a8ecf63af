/** The translation of other stores' policies into policies that mean the same in Coffer. */
@NullMarked
package coffer.node.cli.importer.policy;

import org.jspecify.annotations.NullMarked;
