/** The quotas of buckets and accounts: their check with each write, and the use against them. */
@NullMarked
package coffer.node.index.quota;

import org.jspecify.annotations.NullMarked;
