/**
 * The replication of buckets: it sends object versions and delete markers to another site, or to
 * another bucket of this store. The copies of a blob within a cluster are the work of {@code
 * coffer.node.storage.piece}.
 *
 * <p>The index queues each change in the outbox of a rule, and marks its version as pending in the
 * same decision. The leader empties the outboxes, on virtual threads that block.
 *
 * <h2>The fault</h2>
 *
 * <p>A destination can be away for days, so that an outbox overflows. An answer can be lost after
 * the write was carried out, and the leader can change at any moment, so a version may be sent
 * twice or late. A store other than Coffer gives versions its own ids and takes the last write for
 * the latest version, so a late write hides a newer one. Such a store may also have lost its
 * versioning, change a key, or store plaintext unencrypted. And one version that always fails must
 * not be taken for an outage, or it would hold up its rule for ever.
 *
 * <h2>Invariants</h2>
 *
 * <p>The numbers in parentheses are those of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>An entry leaves its outbox only after its outcome is durable, so a crash repeats work and
 *       loses none ({@code Sender}, {@code Lane}, W12a). If no rule sends a pending version any
 *       more, its bucket is first marked for a later search.
 *   <li>After an outbox has dropped entries, a scan finds the versions that are still pending
 *       ({@code Lane}, {@code Scanner}).
 *   <li>Each attempt reads the version again, and checks again that the rule may read it ({@code
 *       Transfer}, {@code SourceVersion}). A lane stops when its site or its bucket's rules change.
 *   <li>The work on one key for one destination runs in order ({@code Window}, {@code SiteBudget}).
 *   <li>At a Coffer a version keeps its id, time and ETag, so sending it again changes nothing
 *       ({@code CofferReceiver}). At any other store a repetition may add a version. If a late
 *       write there hides a newer version, the newer one is sent again ({@code Sender}).
 *   <li>No request deletes a version by its id (W3c). The destination must have versioning enabled,
 *       which is checked before each delete marker for another kind of store, and otherwise at
 *       least once a minute ({@code PlainReceiver}, {@code Receivers}).
 *   <li>A version that another kind of store already has is adopted as a replica only if its
 *       content, metadata, tags and lock match ({@code Candidate}).
 *   <li>If a site that is no Coffer is required to encrypt, it gets no plaintext until a trial
 *       upload has shown that it does ({@code SiteEncryption}).
 *   <li>An outage is waited out, however long it lasts. A version is marked as failed only if it is
 *       refused ({@code Refusal}), or if it keeps failing while the destination takes other writes
 *       ({@code FailureCount}).
 * </ol>
 *
 * <p>Begin with {@link Replicator}, which keeps a {@code Lane} running for each outbox that has
 * work. A lane gives each {@code Task} to its {@code Sender}, whose {@code Transfer} makes the
 * attempts against a {@code Receiver}. For a resync, {@code Scanner} lists both sides and {@code
 * Comparison} chooses the tasks.
 */
@NullMarked
package coffer.node.replication;

import org.jspecify.annotations.NullMarked;
