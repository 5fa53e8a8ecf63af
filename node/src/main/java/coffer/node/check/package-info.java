/**
 * The questions that commands put to the node of a data folder: {@code coffer check} and {@code
 * coffer doctor}. Begin with {@link coffer.node.check.FolderCommands}.
 */
@NullMarked
package coffer.node.check;

import org.jspecify.annotations.NullMarked;
