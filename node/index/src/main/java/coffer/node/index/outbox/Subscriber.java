package coffer.node.index.outbox;

import coffer.store.bucket.Bucket;
import coffer.store.event.Event;
import coffer.store.event.EventDocuments;
import coffer.store.event.NotificationConfiguration;
import coffer.store.event.Outboxes;
import coffer.store.replication.ReplicationConfiguration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** A document of a bucket, as a pure function from changes to events. */
interface Subscriber {
  /**
   * @param outboxes takes the name of an outbox and an event for it
   */
  void on(Change change, BiConsumer<String, Event> outboxes);

  /** The subscribers of a bucket. They are kept until its row changes. */
  static List<Subscriber> of(Bucket bucket) {
    var all = new ArrayList<Subscriber>();
    bucket
        .document(EventDocuments.LISTENERS)
        .ifPresent(end -> all.add(listeners(Instant.parse(end))));
    if (bucket.document(EventDocuments.NOTIFICATION).isPresent()) {
      all.add(new NotificationSubscriber(NotificationConfiguration.of(bucket)));
    }
    ReplicationConfiguration.of(bucket).map(ReplicationSubscriber::new).ifPresent(all::add);
    return List.copyOf(all);
  }

  private static Subscriber listeners(Instant end) {
    return (change, outboxes) -> {
      if (change.time().isBefore(end)) {
        outboxes.accept(Outboxes.listening(change.bucket().id()), change.event(""));
      }
    };
  }
}
