package coffer.rig.event;

import coffer.rig.history.Subject;

/**
 * A version or delete marker that a site holds at the end.
 *
 * @param age its place among the versions of its key, 0 for the latest; markers are not counted,
 *     and have -1 unless they are the latest
 * @param content all else that a replica must keep: time, ETag, digest, metadata and tags
 * @param status {@code x-amz-replication-status}; empty for a marker
 */
record StoredVersion(
    Subject subject, String id, boolean marker, int age, String content, String status) {}
