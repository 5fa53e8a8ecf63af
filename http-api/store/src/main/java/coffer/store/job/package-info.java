/** The jobs of Batch Operations: what they ask for, their tasks, their state and its rows. */
@NullMarked
package coffer.store.job;

import org.jspecify.annotations.NullMarked;
