package coffer.node.index.record;

import coffer.node.peer.placement.Layout;
import java.util.Optional;

/**
 * The stored layout of a scope.
 *
 * @param beforeOut while nodes are out or may have successors, the last layout that had them. They
 *     still hold its pieces, and get those slots back
 */
public record ScopeLayout(Layout current, Optional<Layout> beforeOut) {}
