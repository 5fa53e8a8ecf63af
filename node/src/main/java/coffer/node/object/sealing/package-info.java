/** The background work that seals the checksums which earlier releases stored. */
@NullMarked
package coffer.node.object.sealing;

import org.jspecify.annotations.NullMarked;
