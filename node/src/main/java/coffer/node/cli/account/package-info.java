/** Accounts as the command {@code coffer account} shows them. */
@NullMarked
package coffer.node.cli.account;

import org.jspecify.annotations.NullMarked;
