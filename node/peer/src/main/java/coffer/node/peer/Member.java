package coffer.node.peer;

/**
 * A member of the cluster, as stored in the region's group.
 *
 * @param nodeId 32 hex digits, the id of its data folder
 * @param zone for example {@code zone1-az1}
 * @param host the address that peers dial, which its certificate names
 * @param port HTTPS between nodes; Raft uses the next port, Artery the one after that
 * @param raftPeer its Raft peer id, which changes when it has lost its log
 * @param url the URL of its S3 port, for people to read
 */
public record Member(
    String nodeId, String zone, String host, int port, String raftPeer, State state, String url) {

  /** The state of a member with regard to the placement of data. */
  public enum State {
    ACTIVE,
    /** Its data is moving to other nodes; it can be stopped once these have everything. */
    LEAVING,
    /** It is starting for the first time, and holds no data yet. */
    JOINING
  }

  /** A copy in another state. */
  public Member in(State other) {
    return new Member(nodeId, zone, host, port, raftPeer, other, url);
  }

  /** A copy with another URL of its S3 port. */
  public Member at(String otherUrl) {
    return new Member(nodeId, zone, host, port, raftPeer, state, otherUrl);
  }

  /** A copy with the host and port of another. */
  public Member movedTo(Member place) {
    return new Member(nodeId, zone, place.host, place.port, raftPeer, state, url);
  }

  public boolean sharesAddress(Member other) {
    return host.equals(other.host) && port == other.port;
  }

  /** The name that operators see, such as {@code zone1-az1/1f0c92ab}. */
  public String label() {
    return label(zone, nodeId);
  }

  /** The {@link #label()} of a node. */
  public static String label(String zone, String nodeId) {
    return zone + "/" + nodeId.substring(0, Math.min(8, nodeId.length()));
  }

  public int raftPort() {
    return port + 1;
  }

  public int arteryPort() {
    return port + 2;
  }
}
