package coffer.node.index.salvage;

import coffer.node.index.database.EntryChain;
import coffer.node.index.row.RowBinding;

/**
 * The keys that authenticate the rows and the log entries of one group.
 *
 * @param required false while the log may have entries of a release that did not authenticate them
 */
public record GroupKeys(RowBinding rows, EntryChain entries, boolean required) {}
