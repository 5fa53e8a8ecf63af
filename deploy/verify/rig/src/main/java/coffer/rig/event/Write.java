package coffer.rig.event;

import coffer.rig.history.Subject;
import java.time.Duration;

/**
 * A call that changes an object, as its client saw it.
 *
 * @param event the name of the event that it causes
 * @param requestId of its last attempt; empty without an answer
 * @param versionId that it named or was told; else empty
 * @param etag of the object that it has created, without quotes; else empty
 * @param invoked in ns of the history's clock, like {@code returned}
 */
record Write(
    Subject subject,
    String event,
    Result result,
    String requestId,
    String versionId,
    String etag,
    long invoked,
    long returned) {
  static final String PUT = "ObjectCreated:Put";
  static final String COPY = "ObjectCreated:Copy";
  static final String COMPLETE = "ObjectCreated:CompleteMultipartUpload";
  static final String DELETE = "ObjectRemoved:Delete";
  static final String MARKER = "ObjectRemoved:DeleteMarkerCreated";
  static final String TAG = "ObjectTagging:Put";

  /** What became of the last attempt. Earlier ones may have taken effect in any case. */
  enum Result {
    ACKNOWLEDGED,
    REFUSED,
    UNKNOWN
  }

  /**
   * Whether the answer may have begun before the version existed, so that its headers cannot name
   * it. A node begins to answer these operations after ten seconds, to keep the connection.
   */
  boolean wasAnsweredWithoutVersion() {
    return versionId.isEmpty()
        && (event.equals(COPY) || event.equals(COMPLETE))
        && returned - invoked >= Duration.ofSeconds(10).toNanos();
  }

  boolean isAcknowledged() {
    return result == Result.ACKNOWLEDGED;
  }
}
