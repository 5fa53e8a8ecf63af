/** The workload: operations, keys, schedules and connections. */
@NullMarked
package coffer.bench.work;

import org.jspecify.annotations.NullMarked;
