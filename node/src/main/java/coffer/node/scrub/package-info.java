/**
 * The schedule of scrubs, which read all that is stored once in a period and go on where they
 * stopped. Begin with {@link coffer.node.scrub.Scrubber}.
 */
@NullMarked
package coffer.node.scrub;

import org.jspecify.annotations.NullMarked;
