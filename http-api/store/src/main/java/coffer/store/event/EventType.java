package coffer.store.event;

import java.util.Arrays;
import java.util.Optional;

/** What happened to an object. */
public enum EventType {
  PUT("ObjectCreated:Put"),
  POST("ObjectCreated:Post"),
  COPY("ObjectCreated:Copy"),
  COMPLETE_UPLOAD("ObjectCreated:CompleteMultipartUpload"),
  DELETE("ObjectRemoved:Delete"),
  DELETE_MARKER("ObjectRemoved:DeleteMarkerCreated"),
  EXPIRATION("LifecycleExpiration:Delete"),
  EXPIRATION_MARKER("LifecycleExpiration:DeleteMarkerCreated"),
  PUT_TAGS("ObjectTagging:Put"),
  DELETE_TAGS("ObjectTagging:Delete"),
  PUT_ACL("ObjectAcl:Put"),
  PUT_RETENTION("ObjectRetention:Put"),
  /** AWS has no such event, but replication needs it. */
  PUT_LEGAL_HOLD("ObjectLegalHold:Put"),
  REPLICATION_FAILED("Replication:OperationFailedReplication"),
  /** Sent when a configuration names a target; it has no key. */
  TEST("TestEvent");

  private final String eventName;

  EventType(String eventName) {
    this.eventName = eventName;
  }

  /** AWS's name without {@code s3:}. Rows store it, so it never changes. */
  public String eventName() {
    return eventName;
  }

  /** The type with this {@link #eventName}. */
  public static Optional<EventType> named(String eventName) {
    return Arrays.stream(values()).filter(type -> type.eventName.equals(eventName)).findFirst();
  }
}
