/** The replication of buckets to other sites: its rules, and how far each version has got. */
@NullMarked
package coffer.store.replication;

import org.jspecify.annotations.NullMarked;
