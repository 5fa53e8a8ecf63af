@NullMarked
package coffer.node.scrub;

import org.jspecify.annotations.NullMarked;
