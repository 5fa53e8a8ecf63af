package coffer.node.peer;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The kinds of calls between nodes. Each has its own connections to each node, so that no kind
 * waits for another. The path tells the kind.
 */
public enum Traffic {
  /** The questions by which a node is judged. */
  STATUS(8, 16, "/status", Traffic.PING),
  /** Rare and short calls that keep the cluster together. */
  CONTROL(
      8,
      512,
      Traffic.GREET,
      "/zone",
      "/features/",
      "/term/",
      "/history/",
      "/fenced",
      "/layout/",
      "/recover/",
      "/root-key",
      "/authority",
      "/pace/"),
  INDEX(32, 512, "/index/"),
  CHUNKS(32, 512, "/chunks/"),
  /** Calls that may wait for a message. */
  QUEUES(32, 512, "/queues/"),

  /** Clients can cause one with each request. */
  SESSIONS(32, 512, "/sessions/"),
  /** All other calls, such as those of repair and census. */
  BACKGROUND(32, 512),
  /** Answers of any length, whatever their path. */
  STREAMS(32, 512);

  /** The path of a probe. A refusal is an answer too. */
  public static final String PING = "/ping";

  static final String GREET = "/greet";

  /** The question for a node's feature level. */
  public static final String LEVEL = "/features/level";

  /**
   * The exact paths by which nodes find each other, and learn whether they can work together and
   * whether they were removed.
   */
  static final Set<String> OF_ANY_RELEASE = Set.of(GREET, LEVEL, "/fenced");

  /**
   * The exact paths that a node may call without being a member. On the path of the region's index,
   * the handler accepts nothing from such a node but its announcement as joining.
   */
  static final Set<String> BEFORE_JOINING =
      Set.of(PING, GREET, LEVEL, "/fenced", "/root-key", "/settings", "/index/region");

  private static final List<Traffic> ALL = List.of(values());

  private final int connectionsMax;
  private final int waitingMax;

  @SuppressWarnings("ImmutableEnumChecker") // by List.of
  private final List<String> prefixes;

  Traffic(int connectionsMax, int waitingMax, String... prefixes) {
    this.connectionsMax = connectionsMax;
    this.waitingMax = waitingMax;
    this.prefixes = List.of(prefixes);
  }

  /** The kind of a call with this path. */
  public static Traffic of(String path) {
    for (var kind : ALL) {
      for (var prefix : kind.prefixes) {
        if (path.startsWith(prefix)) {
          return kind;
        }
      }
    }
    return BACKGROUND;
  }

  /** Its name in metrics and traces. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Limit of the calls to one node at a time. */
  int connectionsMax() {
    return connectionsMax;
  }

  /**
   * Limit of the handshakes with one node at a time. Each call that times out costs a connection,
   * so without a limit a slow node gets the more handshakes, the slower it is.
   */
  int handshakesMax() {
    return this == STATUS ? connectionsMax : 2;
  }

  /** Limit of the calls that wait for a connection to one node. */
  int waitingMax() {
    return waitingMax;
  }
}
