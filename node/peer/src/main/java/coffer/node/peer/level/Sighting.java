package coffer.node.peer.level;

/**
 * A member's answer to the question for its level.
 *
 * @param known its stored level before it was asked; if that has changed since, the answer may be
 *     outdated and does not count
 */
public record Sighting(String nodeId, int known, int answered) {}
