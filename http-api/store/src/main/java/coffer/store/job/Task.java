package coffer.store.job;

import java.util.Optional;

/**
 * An object that a job works on.
 *
 * @param key decoded, 1 to 1,024 bytes of UTF-8
 * @param versionId as in a request, so {@code null} for the null version; empty for the version
 *     that is current when the task runs
 */
public record Task(String bucket, String key, Optional<String> versionId) {}
