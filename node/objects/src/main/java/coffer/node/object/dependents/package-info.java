/** The search for what a KMS key is still needed for, before it is deleted. */
@NullMarked
package coffer.node.object.dependents;

import org.jspecify.annotations.NullMarked;
