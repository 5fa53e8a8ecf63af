/**
 * How a node uses RocksDB, apart from what it stores: the state of a database, and the options and
 * blob files of the index's.
 */
@NullMarked
package coffer.node.runtime.rocksdb;

import org.jspecify.annotations.NullMarked;
