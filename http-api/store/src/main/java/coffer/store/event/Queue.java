package coffer.store.event;

import java.util.Map;

/**
 * A queue, from which consumers take events by the SQS API.
 *
 * @param nonce random and never shown; it ties receipt handles to this queue, and to no later one
 *     of its name
 * @param createdSecond since 1970, like {@code modifiedSecond}
 */
public record Queue(
    String account,
    String name,
    String nonce,
    Bound bound,
    Settings settings,
    Map<String, String> tags,
    long createdSecond,
    long modifiedSecond)
    implements Target {
  /** What the ids of queues start with, before the slash. */
  public static final String KIND = "queue";

  /**
   * The attributes beside the bound.
   *
   * @param visibilitySeconds for how long a received message is hidden, unless the consumer says
   * @param waitSeconds for how long a consumer waits for a message, unless it says
   * @param messageBytes the size that no message exceeds
   * @param policy in JSON, with bound principals; empty for none
   */
  public record Settings(int visibilitySeconds, int waitSeconds, int messageBytes, String policy) {
    /** As in SQS. */
    public static final Settings USUAL = new Settings(30, 0, 1 << 20, "");
  }

  public Queue {
    tags = Map.copyOf(tags);
  }

  /** The id of a queue; with an empty name, what those of the account start with. */
  public static String id(String account, String name) {
    return KIND + "/" + account + "/" + name;
  }

  @Override
  public String id() {
    return id(account, name);
  }

  /** The account in the id of a queue. */
  public static String accountIn(String id) {
    return id.substring(KIND.length() + 1, id.lastIndexOf('/'));
  }

  public static String arn(String region, String account, String name) {
    return "arn:aws:sqs:" + region + ":" + account + ":" + name;
  }

  public String arn(String region) {
    return arn(region, account, name);
  }

  /** The same queue with other attributes. */
  public Queue with(Bound otherBound, Settings otherSettings, long second) {
    return new Queue(account, name, nonce, otherBound, otherSettings, tags, createdSecond, second);
  }

  /** The same queue with other tags. */
  public Queue with(Map<String, String> otherTags) {
    return new Queue(
        account, name, nonce, bound, settings, otherTags, createdSecond, modifiedSecond);
  }

  @Override
  public String toString() {
    return id();
  }
}
