/**
 * The files of a Ratis log, checked before Ratis opens them, and written on standalone nodes. Begin
 * with {@link coffer.node.index.log.file.LogFiles} and {@link
 * coffer.node.index.log.file.SegmentWriter}.
 */
@NullMarked
package coffer.node.index.log.file;

import org.jspecify.annotations.NullMarked;
