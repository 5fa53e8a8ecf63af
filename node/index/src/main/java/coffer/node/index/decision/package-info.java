/**
 * The decisions of the index: pure functions from rows to changes and an answer, tested without
 * database and actors. Begin with {@link coffer.node.index.decision.CallDecisions} and {@link
 * coffer.node.index.decision.ObjectDecisions}.
 */
@NullMarked
package coffer.node.index.decision;

import org.jspecify.annotations.NullMarked;
