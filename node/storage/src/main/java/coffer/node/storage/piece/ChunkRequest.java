package coffer.node.storage.piece;

import coffer.node.peer.PeerPath;
import coffer.node.storage.BlobId;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.ChunkLayout;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A chunk call between nodes, parsed from the path and body that docs/design/formats.md specifies.
 */
sealed interface ChunkRequest {
  /** Limit of chunks in a blob: its length fits 48 bits, and exceeds any disk. */
  int CHUNKS_MAX = 1 << 28;

  record Write(
      String blobId,
      int chunk,
      byte[] bytes,
      OptionalLong storedBytes,
      boolean last,
      Optional<ShardSums> sums)
      implements ChunkRequest {}

  record Finish(String blobId, int chunks, Optional<ShardSums> sums) implements ChunkRequest {}

  record Abandon(String blobId) implements ChunkRequest {}

  record Read(String blobId, int chunk, boolean checked) implements ChunkRequest {}

  record ReadRange(String blobId, StoredRange range) implements ChunkRequest {}

  record Delete(List<String> blobIds) implements ChunkRequest {}

  record Vacant() implements ChunkRequest {}

  record Held(List<String> blobIds) implements ChunkRequest {}

  record PiecesOf(List<String> blobIds) implements ChunkRequest {}

  record Sums(String shardId) implements ChunkRequest {}

  record Verify(String blobId, String goodNodeId) implements ChunkRequest {}

  /**
   * Parses a call; throws IllegalArgumentException when it is malformed.
   *
   * @param path after {@link PeerPath#CHUNKS}
   */
  static ChunkRequest parse(String path, byte[] body) {
    int mark = path.indexOf('?');
    var parts = (mark < 0 ? path : path.substring(0, mark)).split("/", -1);
    var query = mark < 0 ? "" : path.substring(mark + 1);
    var request = parse(parts, query, body);
    if (request instanceof Write
        || request instanceof Delete
        || request instanceof Held
        || request instanceof PiecesOf) {
      return request;
    }
    require(body.length == 0);
    return request;
  }

  private static ChunkRequest parse(String[] parts, String query, byte[] body) {
    return switch (parts[0]) {
      case ChunkPaths.WRITE -> {
        require(parts.length == 3);
        yield write(blobId(parts[1]), number(parts[2], CHUNKS_MAX), query, body);
      }
      case ChunkPaths.FINISH -> {
        require(parts.length == 3 && query.isEmpty() != BlobId.parse(parts[1]).isShard());
        var sums = query.isEmpty() ? Optional.<ShardSums>empty() : Optional.of(sums(query));
        yield new Finish(blobId(parts[1]), number(parts[2], CHUNKS_MAX), sums);
      }
      case ChunkPaths.ABANDON -> {
        require(parts.length == 2 && query.isEmpty());
        yield new Abandon(blobId(parts[1]));
      }
      case ChunkPaths.READ -> {
        require(parts.length == 3 && (query.isEmpty() || query.equals(ChunkPaths.CHECKED)));
        yield new Read(blobId(parts[1]), number(parts[2], CHUNKS_MAX), !query.isEmpty());
      }
      case ChunkPaths.RANGE -> {
        require(parts.length == 4 && query.isEmpty());
        long from = digits(parts[2], (long) CHUNKS_MAX * ChunkLayout.CHUNK_BYTES);
        var range = new StoredRange(from, from + number(parts[3], ChunkLayout.CHUNK_BYTES));
        require(range.firstChunk() == range.lastChunk());
        yield new ReadRange(blobId(parts[1]), range);
      }
      case ChunkPaths.DELETE -> {
        require(parts.length == 1 && query.isEmpty());
        yield new Delete(blobIds(body));
      }
      case ChunkPaths.VACANT -> {
        require(parts.length == 1 && query.isEmpty());
        yield new Vacant();
      }
      case ChunkPaths.HELD -> {
        require(parts.length == 1 && query.isEmpty());
        yield new Held(blobIds(body));
      }
      case ChunkPaths.PIECES -> {
        require(parts.length == 1 && query.isEmpty());
        yield new PiecesOf(blobIds(body));
      }
      case ChunkPaths.SUMS -> {
        require(parts.length == 2 && query.isEmpty() && BlobId.parse(parts[1]).isShard());
        yield new Sums(parts[1]);
      }
      case ChunkPaths.VERIFY -> {
        require(parts.length == 2 && query.startsWith(ChunkPaths.FROM));
        var node = query.substring(ChunkPaths.FROM.length());
        require(node.matches("[A-Za-z0-9_-]{1,63}"));
        yield new Verify(blobId(parts[1]), node);
      }
      default -> throw malformed();
    };
  }

  private static Write write(String blobId, int chunk, String query, byte[] body) {
    require(body.length > 0 && body.length <= ChunkLayout.CHUNK_BYTES);
    var storedBytes = OptionalLong.empty();
    boolean last = false;
    var sums = Optional.<ShardSums>empty();
    for (var option : query.isEmpty() ? new String[0] : query.split("&", -1)) {
      if (option.equals(ChunkPaths.LAST) && !last) {
        last = true;
      } else if (last && sums.isEmpty() && option.startsWith(ChunkPaths.WITH_SUMS)) {
        sums = Optional.of(sums(option));
      } else {
        require(option.startsWith(ChunkPaths.BYTES) && chunk == 0 && storedBytes.isEmpty());
        var digits = option.substring(ChunkPaths.BYTES.length());
        long max = (long) CHUNKS_MAX * ChunkLayout.CHUNK_BYTES;
        storedBytes = OptionalLong.of(digits(digits, max));
      }
    }
    boolean known = storedBytes.isPresent() || chunk > 0 || BlobId.parse(blobId).isShard();
    require(known || BlobId.parse(blobId).lane() != BlobId.Lane.PACKED);
    require(storedBytes.isEmpty() || storedBytes.getAsLong() > 0);
    require(sums.isPresent() == (last && BlobId.parse(blobId).isShard()));
    return new Write(blobId, chunk, body, storedBytes, last, sums);
  }

  private static ShardSums sums(String option) {
    require(option.startsWith(ChunkPaths.WITH_SUMS));
    return ShardSums.of(
        HexFormat.of().parseHex(option, ChunkPaths.WITH_SUMS.length(), option.length()));
  }

  private static String blobId(String id) {
    return BlobId.parse(id).hex();
  }

  private static List<String> blobIds(byte[] body) {
    require(
        body.length > 0
            && body.length % BlobId.BYTES == 0
            && body.length / BlobId.BYTES <= ChunkPaths.BLOBS_MAX);
    var blobs = new ArrayList<String>(body.length / BlobId.BYTES);
    for (int from = 0; from < body.length; from += BlobId.BYTES) {
      blobs.add(blobId(HexFormat.of().formatHex(body, from, from + BlobId.BYTES)));
    }
    return blobs;
  }

  private static int number(String digits, int max) {
    return (int) digits(digits, max);
  }

  private static long digits(String digits, long max) {
    require(!digits.isEmpty() && digits.length() <= 18);
    require(digits.chars().allMatch(digit -> digit >= '0' && digit <= '9'));
    long number = Long.parseLong(digits);
    require(number <= max);
    return number;
  }

  private static void require(boolean wellFormed) {
    if (!wellFormed) {
      throw malformed();
    }
  }

  private static IllegalArgumentException malformed() {
    return new IllegalArgumentException("not a chunk call");
  }
}
