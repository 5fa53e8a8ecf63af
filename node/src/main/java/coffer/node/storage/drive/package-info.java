/**
 * The drives of a node as one store of pieces: their identity and health, which drive gets a piece,
 * and the moves between them. Begin with {@link coffer.node.storage.drive.Drives}.
 */
@NullMarked
package coffer.node.storage.drive;

import org.jspecify.annotations.NullMarked;
