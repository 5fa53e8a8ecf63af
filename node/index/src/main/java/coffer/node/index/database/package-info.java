/**
 * The RocksDB database of a group's rows: applies log entries, sends and installs snapshots, scrubs
 * for damage and repairs it. Begin with {@link coffer.node.index.database.IndexRows} and {@link
 * coffer.node.index.database.RowScrubber}.
 */
@NullMarked
package coffer.node.index.database;

import org.jspecify.annotations.NullMarked;
