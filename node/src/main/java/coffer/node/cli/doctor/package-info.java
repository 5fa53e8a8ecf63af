/** {@code coffer doctor}: what on a machine would hurt a node, and how to mend it. */
@NullMarked
package coffer.node.cli.doctor;

import org.jspecify.annotations.NullMarked;
