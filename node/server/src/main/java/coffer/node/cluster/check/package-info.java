/**
 * The search for unreadable objects, and what nodes ask each other for an operator. Begin with
 * {@link coffer.node.cluster.check.StoreCheck}.
 */
@NullMarked
package coffer.node.cluster.check;

import org.jspecify.annotations.NullMarked;
