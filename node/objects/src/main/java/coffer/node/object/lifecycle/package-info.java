/**
 * The periodic tasks of a node: lifecycle expiry, incomplete uploads and garbage collection. Begin
 * with {@link coffer.node.object.lifecycle.Housekeeping} and {@link
 * coffer.node.object.lifecycle.LifecycleRun}.
 */
@NullMarked
package coffer.node.object.lifecycle;

import org.jspecify.annotations.NullMarked;
