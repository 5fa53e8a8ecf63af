package coffer.node.storage.simulation;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.planner.Topology;
import coffer.node.planner.Topology.State;
import coffer.node.storage.drive.DriveChoice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The simulated servers, their drives, and the pieces on them. */
final class Fleet {
  /** One of them stands for all blobs of its kind in a partition. */
  static final class Blob {
    final String id;
    final int partition;
    final long bytes;
    final List<Piece> pieces = new ArrayList<>();

    Blob(String id, int partition, long bytes) {
      this.id = id;
      this.partition = partition;
      this.bytes = bytes;
    }

    long bytesOf(PieceId piece) {
      return piece instanceof PieceId.Shard shard ? bytes / shard.code().data() : bytes;
    }

    boolean has(Slot slot) {
      for (var piece : pieces) {
        if (piece.slot.nodeId().equals(slot.nodeId()) && piece.slot.equals(slot)) {
          return true;
        }
      }
      return false;
    }
  }

  record Piece(Slot slot, Server server, Drive drive) {}

  static final class Drive implements DriveChoice.Seat {
    final long seed;
    final long bytes;
    final Set<Blob> blobs = new LinkedHashSet<>();
    long usedBytes;
    boolean failed;
    boolean filling;

    Drive(long seed, long bytes) {
      this.seed = seed;
      this.bytes = bytes;
    }

    @Override
    public long seed() {
      return seed;
    }

    @Override
    public long totalBytes() {
      return bytes;
    }

    @Override
    public long freeBytes() {
      return bytes - usedBytes;
    }

    @Override
    public boolean takesPieces() {
      return !failed && usedBytes < bytes;
    }

    @Override
    public boolean isFilling() {
      return filling;
    }
  }

  static final class Server {
    final String id;
    final String zone;
    final List<Drive> drives = new ArrayList<>();
    State state = State.SERVING;
    boolean up = true;
    boolean inMaintenance;

    /** The hour at which it went up or down. */
    long since;

    Server(String id, String zone) {
      this.id = id;
      this.zone = zone;
    }

    DriveChoice<Drive> choice() {
      return new DriveChoice<>(drives, false);
    }

    List<Drive> working() {
      return drives.stream().filter(drive -> !drive.failed).toList();
    }

    long usedBytes() {
      return drives.stream().mapToLong(drive -> drive.usedBytes).sum();
    }

    /** With the drives that wait to be replaced. */
    long configuredBytes() {
      return drives.stream().mapToLong(drive -> drive.bytes).sum();
    }
  }

  final List<Blob> blobs = new ArrayList<>();
  private final Map<String, Server> servers = new LinkedHashMap<>();

  Collection<Server> servers() {
    return servers.values();
  }

  Server server(String id) {
    return Objects.requireNonNull(servers.get(id), id);
  }

  void add(Server server) {
    servers.put(server.id, server);
  }

  void remove(Server server) {
    servers.remove(server.id);
  }

  Topology topology() {
    return new Topology(
        servers().stream()
            .map(
                server ->
                    new Topology.Node(
                        server.id,
                        server.zone,
                        server.working().stream().map(drive -> drive.bytes).toList(),
                        server.usedBytes(),
                        server.drives.size(),
                        server.state))
            .toList());
  }

  void store(Blob blob, Piece piece) {
    blob.pieces.add(piece);
    piece.drive.blobs.add(blob);
    piece.drive.usedBytes += blob.bytesOf(piece.slot.piece());
  }

  void delete(Blob blob, Piece piece) {
    blob.pieces.remove(piece);
    piece.drive.usedBytes -= blob.bytesOf(piece.slot.piece());
    if (blob.pieces.stream().noneMatch(other -> other.drive == piece.drive)) {
      piece.drive.blobs.remove(blob);
    }
  }

  /** Destroys what is on a drive, and returns the blobs that it was part of. */
  List<Blob> wipe(Drive drive) {
    var hit = List.copyOf(drive.blobs);
    for (var blob : hit) {
      blob.pieces.removeIf(piece -> piece.drive == drive);
    }
    drive.blobs.clear();
    drive.usedBytes = 0;
    return hit;
  }
}
