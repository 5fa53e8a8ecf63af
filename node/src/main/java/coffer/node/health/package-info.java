/**
 * The watch over a running node's health: it gathers what {@link coffer.node.status} decides from.
 * Begin with {@link coffer.node.health.NodeHealth}.
 */
@NullMarked
package coffer.node.health;

import org.jspecify.annotations.NullMarked;
