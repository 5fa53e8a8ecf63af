/**
 * The arithmetic and geometry of erasure codes, as pure functions, and the threads and memory that
 * a node has for them. Begin with {@link coffer.node.storage.erasure.Stripes} and {@link
 * coffer.node.storage.erasure.ReedSolomon}.
 */
@NullMarked
package coffer.node.storage.erasure;

import org.jspecify.annotations.NullMarked;
