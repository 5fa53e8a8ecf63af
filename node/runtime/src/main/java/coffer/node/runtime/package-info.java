/**
 * What every layer takes from the machine: threads, clocks, durable marks, RocksDB, and the pace of
 * background work.
 */
@NullMarked
package coffer.node.runtime;

import org.jspecify.annotations.NullMarked;
