package coffer.node.index.salvage;

import coffer.node.index.database.EntryCipher;
import coffer.node.index.row.StoredValues;

/**
 * The keys that authenticate the rows and the log entries of one group.
 *
 * @param required false if the log may have entries without a link, as in a cluster or from an
 *     earlier release
 */
public record GroupKeys(StoredValues rows, EntryCipher entries, boolean required) {}
