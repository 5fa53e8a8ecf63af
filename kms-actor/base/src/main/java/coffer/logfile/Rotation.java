package coffer.logfile;

import java.time.Duration;

/**
 * When a new log file begins, and how many are kept.
 *
 * @param size in bytes
 * @param age 0 for no limit
 * @param keptFiles number of full files after which the oldest is deleted; 0 keeps all
 */
public record Rotation(long size, Duration age, int keptFiles) {}
