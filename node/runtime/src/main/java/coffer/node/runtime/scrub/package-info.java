/**
 * The schedule of scrubs, which read all that is stored once in a period and go on where they
 * stopped. Begin with {@link coffer.node.runtime.scrub.Scrubber}.
 */
@NullMarked
package coffer.node.runtime.scrub;

import org.jspecify.annotations.NullMarked;
