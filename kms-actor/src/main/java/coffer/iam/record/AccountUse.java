package coffer.iam.record;

/** What the buckets of an account hold, counted as for its quota. */
public record AccountUse(long bytes, long objects) {}
