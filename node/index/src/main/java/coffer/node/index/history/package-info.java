/**
 * The detection of replicas that went back in time or have applied other entries than the rest of
 * their group.
 *
 * <h2>The fault</h2>
 *
 * <p>Raft assumes that a replica keeps every entry that it has acknowledged. A node that is
 * restored from a disk snapshot breaks that assumption, and cannot tell from its own files, which
 * are old but consistent. It may then help to elect a leader that lacks committed entries, and that
 * leader overwrites them. If a majority is restored, the group can go on with a second history, in
 * which the same positions of the log hold other writes. Raft compares only terms and indexes, so
 * it may mix the two without noticing.
 *
 * <h2>Invariants</h2>
 *
 * <p>Together these are C5b of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>Each replica remembers how far the others have stored committed entries ({@code
 *       Witnessed}). A replica whose log ends before that point counts as rolled back, both for
 *       itself and for the replica that remembers ({@code GroupHistory}, {@code Testimony}).
 *   <li>If a voter or a candidate is rolled back, or has not been checked since its start, the vote
 *       is given only if all other voters answer and none has a later log than the candidate
 *       ({@code GroupHistory}).
 *   <li>Replicas compare hashes of the entries that they have applied ({@code Testimony}). Two that
 *       are found to differ accept neither entries nor requests for votes from each other. The
 *       finding of one is enough, and only that one can withdraw it ({@code Witnessed}).
 *   <li>A replica whose history the group has left accepts no leader and no candidate. Its node
 *       restarts, and refuses to serve while the group goes on with the other history ({@link
 *       GroupHistories}).
 *   <li>Nothing here deletes or rewrites a log or a row. Only an operator chooses between two
 *       histories. Until then {@link GroupHistories#diverged} tells the node that blobs without a
 *       row may still be needed.
 * </ol>
 *
 * <h2>Limits</h2>
 *
 * <p>The checks need a witness that answers. A rollback goes unnoticed while every replica that
 * knows of the lost entries is down, or was rolled back too. A sender that cannot be asked is
 * admitted without a comparison, after a few seconds at most, so that the checks do not stop a
 * group that Raft could run. What a replica has learned is saved in the background, and a failure
 * to save it does not stop the node.
 *
 * <p>Begin with {@code GroupHistory}, which lists the states of a replica and is the gate in front
 * of Raft. {@code Testimony} is what replicas tell each other, and {@link GroupHistories} connects
 * the gates of a node to the network and to its start.
 */
@NullMarked
package coffer.node.index.history;

import org.jspecify.annotations.NullMarked;
