/** The list of what Coffer accepts or promises beyond AWS, and strict mode, which withdraws it. */
@NullMarked
package coffer.leniency;

import org.jspecify.annotations.NullMarked;
