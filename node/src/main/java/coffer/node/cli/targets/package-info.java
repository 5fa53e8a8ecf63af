/** The command {@code coffer target}, which manages webhooks and sites. */
@NullMarked
package coffer.node.cli.targets;

import org.jspecify.annotations.NullMarked;
