/** The options that commands share: which store or data folder they work on. */
@NullMarked
package coffer.node.cli.option;

import org.jspecify.annotations.NullMarked;
