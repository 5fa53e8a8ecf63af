/**
 * A write-ahead log with group commit, in files that are reused. Begin with {@link
 * coffer.node.storage.journal.Journal}, then {@link coffer.node.storage.journal.JournalFile}.
 */
@NullMarked
package coffer.node.storage.journal;

import org.jspecify.annotations.NullMarked;
