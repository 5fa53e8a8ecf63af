package coffer.store.session;

import coffer.store.bucket.Bucket;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The sessions of directory buckets. Stages fail with {@link coffer.store.StoreException}. */
public interface Sessions {
  /**
   * The sessions of a bucket that have neither expired nor been ended, oldest first.
   *
   * @param gaps why others may be missing, as sentences; empty if there is evidence that none is
   */
  record Listing(List<Session> sessions, List<String> gaps) {}

  /**
   * Has the bucket's actor issue a session. Never fails, and waits only briefly: without its actor
   * the session is valid all the same, and listings have a gap until it expires.
   */
  CompletionStage<Void> issue(String bucket, Session session);

  /** Lists the sessions of a bucket. */
  CompletionStage<Listing> list(Bucket bucket);

  /**
   * Ends the sessions that exist now, whether they are listed or not. That is durable when the
   * stage completes.
   *
   * @return the names of the nodes that have not confirmed in time that they refuse these sessions
   */
  CompletionStage<List<String>> end(SessionScope scope);
}
