/**
 * The small durable files of a data folder: format versions and watermarks. Begin with {@link
 * coffer.node.runtime.mark.Watermark} and {@link coffer.node.runtime.mark.StoredVersion}.
 */
@NullMarked
package coffer.node.runtime.mark;

import org.jspecify.annotations.NullMarked;
