/**
 * Small files that a node cannot start without, such as its keys and its identity. A {@link
 * coffer.vital.VitalFile} has a second copy, and a {@link coffer.vital.PrivateFile} is also
 * readable by its owner only.
 */
@NullMarked
package coffer.vital;

import org.jspecify.annotations.NullMarked;
