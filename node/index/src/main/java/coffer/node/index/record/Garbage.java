package coffer.node.index.record;

import java.time.Instant;

/**
 * A blob that nothing refers to any more.
 *
 * @param runId the blob's id, 32 hex digits; nodes exchange it under this name
 * @param since the moment it became garbage
 */
public record Garbage(String runId, Instant since) {}
