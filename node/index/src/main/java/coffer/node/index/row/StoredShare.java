package coffer.node.index.row;

import coffer.node.peer.Member;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.store.checksum.Hashes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's share of one group's blobs, reduced to what decides their placement. It is stored, so
 * that the digests of the share follow the log from the first entry after a start.
 *
 * <p>Its row: {@code 00 04 00}; the node's id, then the zones of the nodes that take copies, by
 * their ids.
 */
public final class StoredShare {
  private static final int VERSION = 1;
  private static final Scope ALL = new Scope.Region();

  /**
   * The blobs that are {@linkplain PieceId#isCodable codable}. Under any layout, the digest of a
   * node's share follows from theirs and that of all. Stored with an empty id and no zones.
   */
  public static final StoredShare CODABLE = new StoredShare("", Map.of());

  private final String nodeId;
  private final Map<String, String> zones;
  private final List<Member> placeable;
  private final long fingerprint;

  private StoredShare(String nodeId, Map<String, String> zones) {
    this.nodeId = nodeId;
    this.zones = zones;
    placeable =
        zones.entrySet().stream()
            .map(
                one -> new Member(one.getKey(), one.getValue(), "", 0, "", Member.State.ACTIVE, ""))
            .toList();
    var hash = Hashes.sha256().digest(encode());
    fingerprint = ByteBuffer.wrap(hash).getLong() | 1;
  }

  /** The part of a share that lies in a scope without a layout. */
  public static StoredShare of(Share share, Scope scope) {
    // Every plan ranks all nodes that take copies.
    var plan =
        Placement.plan(scope, "", scope.contains(share.node()) ? share.map().placing() : List.of());
    return new StoredShare(
        share.node().nodeId(),
        Stream.concat(plan.targets().stream(), plan.spares().stream())
            .collect(Collectors.toMap(Member::nodeId, Member::zone)));
  }

  public static byte[] key() {
    return RowKeys.join(Derivation.ofList(), new byte[1]);
  }

  /** Equal for equal shares, and never 0. */
  public long fingerprint() {
    return fingerprint;
  }

  public boolean isNothing() {
    return !isCodable() && !zones.containsKey(nodeId);
  }

  public boolean isEverything() {
    return zones.containsKey(nodeId) && zones.size() <= Placement.COPIES;
  }

  private boolean isCodable() {
    return nodeId.isEmpty();
  }

  public boolean has(String blobId) {
    if (isCodable()) {
      return PieceId.isCodable(blobId);
    }
    return Placement.targets(ALL, blobId, placeable).stream()
        .anyMatch(target -> target.nodeId().equals(nodeId));
  }

  /** Encodes the row's value; see the class comment for the format. */
  public byte[] encode() {
    return new RowWriter(VERSION, 256).string(nodeId).strings(zones).toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static StoredShare decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var share = new StoredShare(reader.string(), reader.strings());
    reader.end();
    return share;
  }
}
