/**
 * The actors of buckets, one per bucket, placed by Cluster Sharding or by {@link
 * StandaloneBuckets}. They hold soft state only: the cached configuration, live bucket keys in
 * sealed form, and a record of live sessions. Two actors of one bucket at once are harmless, since
 * every durable change is a conditional write to the index. Begin with {@link ShardedBuckets} and
 * {@link BucketActor}.
 */
@NullMarked
package coffer.node.bucket;

import org.jspecify.annotations.NullMarked;
