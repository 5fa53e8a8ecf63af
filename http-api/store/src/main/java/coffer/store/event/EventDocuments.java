package coffer.store.event;

import coffer.store.bucket.Bucket;

/** The documents of a bucket that make its changes cause events. */
public final class EventDocuments {
  /** The notification configuration, in XML. */
  public static final String NOTIFICATION = "notification";

  /** The replication configuration, in XML. */
  public static final String REPLICATION = "replication";

  /** The lease of those who listen to the bucket: its end, in ISO 8601. */
  public static final String LISTENERS = "listeners";

  private EventDocuments() {}

  /** Whether the bucket has one of them. */
  public static boolean any(Bucket bucket) {
    var documents = bucket.configuration().documents();
    return !documents.isEmpty()
        && (documents.containsKey(NOTIFICATION)
            || documents.containsKey(REPLICATION)
            || documents.containsKey(LISTENERS));
  }
}
