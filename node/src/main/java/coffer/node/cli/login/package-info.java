/** What {@code coffer login} does: single sign-on for the command line, and its cache. */
@NullMarked
package coffer.node.cli.login;

import org.jspecify.annotations.NullMarked;
