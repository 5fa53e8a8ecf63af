package coffer.store.event.queue;

import java.util.List;

/**
 * The messages of all queues, which are named by their ids. Only deletions are durable: after a
 * restart or an election, all other messages are visible.
 *
 * <p>Calls block for a disk or another node, but never wait for a message. They fail with {@link
 * coffer.store.StoreException}, perhaps wrapped as by a stage.
 */
public interface Messages {
  /** For how long one receipt can hide a message, in seconds: 12 hours. */
  int HIDDEN_SECONDS_MAX = 43_200;

  /**
   * One delivery of a message.
   *
   * @param delivery tells it from the message's other deliveries
   */
  record Receipt(long sequence, long delivery) {}

  /**
   * @param receives including this one
   */
  record Message(
      Receipt receipt, String body, long sentMillis, int receives, long firstReceivedMillis) {}

  /**
   * @param overLimit whether new messages were held back, since too many have not been deleted
   */
  record Received(List<Message> messages, boolean overLimit) {}

  /** The wish to hide a received message for so many seconds from now. */
  record Extension(Receipt receipt, int seconds) {}

  /** What has become of an {@link Extension}. */
  enum Extended {
    DONE,
    /** The message is visible, deleted, or has been received again. */
    NOT_IN_FLIGHT,
    /** It would exceed {@link #HIDDEN_SECONDS_MAX}. */
    TOO_LONG
  }

  record Counts(long visible, long hidden) {}

  /** Hands out up to {@code limit} visible messages, oldest first, and hides them. */
  Received receive(String queue, int limit, int hiddenSeconds);

  /** Returns an outcome for each extension. */
  List<Extended> extend(String queue, List<Extension> extensions);

  /** Deletes messages; those that are gone already are ignored. */
  void delete(String queue, List<Long> sequences);

  /** Deletes all present messages. */
  void purge(String queue);

  Counts count(String queue);
}
