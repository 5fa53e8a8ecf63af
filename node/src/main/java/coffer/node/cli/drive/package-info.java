/** What {@code coffer drive} prints: the table of drives, and the course of a drain. */
@NullMarked
package coffer.node.cli.drive;

import org.jspecify.annotations.NullMarked;
