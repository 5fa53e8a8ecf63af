/** Background work: the one kind of worker, and the list of those that a node runs. */
@NullMarked
package coffer.worker;

import org.jspecify.annotations.NullMarked;
