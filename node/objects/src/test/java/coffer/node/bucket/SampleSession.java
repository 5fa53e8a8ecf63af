package coffer.node.bucket;

import coffer.node.index.SampleBucket;
import coffer.store.session.Session;
import java.time.Clock;
import java.util.List;

/** Sessions of the {@link SampleBucket}. */
final class SampleSession {
  private SampleSession() {}

  /** One that a user of the bucket's account creates now. */
  static Session of(String id, String user, Clock clock) {
    return of(id, SampleBucket.BUCKET.id(), SampleBucket.BUCKET.account(), user, clock);
  }

  static Session of(String id, String bucketId, String account, String user, Clock clock) {
    var names = List.of("arn:aws:iam::" + account + ":user/" + user);
    long expires = clock.millis() + Session.LIFETIME.toMillis();
    return new Session(id, bucketId, "", account, names, "ReadWrite", "", "", expires, 0);
  }
}
