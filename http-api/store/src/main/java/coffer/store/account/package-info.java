/** What the store needs to know of accounts: which exist, their quotas and their use. */
@NullMarked
package coffer.store.account;

import org.jspecify.annotations.NullMarked;
