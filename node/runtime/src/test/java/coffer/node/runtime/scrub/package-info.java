@NullMarked
package coffer.node.runtime.scrub;

import org.jspecify.annotations.NullMarked;
