package coffer.node.peer;

import java.util.Locale;

/**
 * The kinds of calls between nodes. Each has its own connections to each node, so that no kind
 * waits for another. {@link PeerPath} gives the kind of each call.
 */
public enum PeerTraffic {
  /** The questions by which a node is judged. */
  STATUS(8, 16),
  /** Rare and short calls that keep the cluster together. */
  CONTROL(8, 512),
  INDEX(32, 512),
  CHUNKS(32, 512),
  /** Calls that may wait for a message. */
  QUEUES(32, 512),

  /** Clients can cause one with each request. */
  SESSIONS(32, 512),
  /** All other calls, such as those of repair and census. */
  BACKGROUND(32, 512),
  /** Answers of any length, whatever their path. */
  STREAMS(32, 512);

  private final int connectionsMax;
  private final int waitingMax;

  PeerTraffic(int connectionsMax, int waitingMax) {
    this.connectionsMax = connectionsMax;
    this.waitingMax = waitingMax;
  }

  /** The kind of a call with this target. */
  static PeerTraffic of(String target) {
    return PeerPath.of(target).map(PeerPath::traffic).orElse(BACKGROUND);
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
