package coffer.node.storage.repair;

import coffer.node.peer.PeerHandler;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ShardSums;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.Reason;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * This node's answers to the repair of others, and to its own. Nothing blocks.
 *
 * <p>A node stops confirming a piece before it asks others whether it may delete that piece. If two
 * nodes with different layouts each want to delete a piece because the other holds one, at least
 * one of them gets no confirmation, and keeps its piece.
 */
final class RepairHandler implements PeerHandler {
  static final String PATH = "/repair/";
  static final String CONFIRM = "confirm";
  static final String DRIVES = "drives";
  static final String DOUBT = "doubt";

  /** The most pieces in one question; the footer of each shard is read. */
  static final int PIECES_MAX = 256;

  private static final int READS_AT_ONCE = 16;

  /**
   * The chunks after which one question starts to read no further piece, so that it ends in time.
   */
  private static final int CHUNKS_READ_MAX = 1024;

  private final LocalBlobs local;
  private final ClusterView view;
  private final LocalCopies copies;
  private final Set<String> withdrawn = ConcurrentHashMap.newKeySet();

  /** The question whether a node holds a piece of its share. */
  record Question(Scope scope, PieceId piece) {
    String line() {
      return scope.id() + " " + piece.text();
    }

    static Question parse(String line) {
      int blank = line.lastIndexOf(' ');
      return new Question(
          Scope.parse(line.substring(0, Math.max(0, blank))),
          PieceId.parse(BlobId.parse(line.substring(blank + 1)).hex()));
    }
  }

  /**
   * A node's word that it holds a piece, whole and not known to be damaged, and means to keep it.
   *
   * @param sums of a shard
   */
  record Word(String pieceId, Optional<ShardSums> sums) {
    String line() {
      return pieceId + sums.map(its -> " " + HexFormat.of().formatHex(its.bytes())).orElse("");
    }

    static Word parse(String line) {
      var fields = line.split(" ", 2);
      return new Word(
          fields[0],
          Stream.of(fields)
              .skip(1)
              .findFirst()
              .map(hex -> ShardSums.of(HexFormat.of().parseHex(hex))));
    }
  }

  RepairHandler(LocalBlobs local, ClusterView view, LocalCopies copies) {
    this.local = local;
    this.view = view;
    this.copies = copies;
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return handle(call.path(), call.body());
  }

  CompletionStage<Answer> handle(String name, byte[] body) {
    try {
      var lines = new String(body, StandardCharsets.UTF_8).lines().limit(PIECES_MAX + 1).toList();
      if (lines.size() > PIECES_MAX) {
        return refused(400, "more than " + PIECES_MAX + " pieces");
      }
      return switch (name) {
        case CONFIRM ->
            confirm(lines.stream().map(Question::parse).toList())
                .thenApply(words -> answer(words.stream().map(Word::line)));
        case DRIVES ->
            CompletableFuture.completedStage(
                answer(Stream.of(local.drives(), local.drivesAbsent()).map(String::valueOf)));
        case DOUBT -> {
          lines.forEach(line -> copies.recheck(BlobId.parse(line).hex()));
          yield CompletableFuture.completedStage(answer(Stream.of()));
        }
        default -> refused(400, "no such call");
      };
    } catch (IllegalArgumentException malformed) {
      return refused(400, Reason.of(malformed));
    }
  }

  private static Answer answer(Stream<String> lines) {
    return new Answer.Whole(
        lines.collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8));
  }

  private static CompletionStage<Answer> refused(int status, String why) {
    return CompletableFuture.completedStage(new Answer.Refused(status, why));
  }

  private CompletionStage<List<Word>> confirm(List<Question> questions) {
    var share = Share.of(view);
    // Withdrawn pieces are filtered out before the drives are asked. In the other order, a piece
    // could be found, then deleted and removed from the withdrawn ones, and still be confirmed.
    var kept =
        questions.stream()
            .filter(asked -> share.contains(asked.scope(), asked.piece().text()))
            .map(Question::piece)
            .filter(piece -> !withdrawn.contains(piece.text()))
            .toList();
    var words = new ConcurrentLinkedQueue<Word>();
    var chunksRead = new AtomicLong();
    var done = CompletableFuture.allOf();
    for (var some : kept.stream().gather(Gatherers.windowFixed(READS_AT_ONCE)).toList()) {
      done = done.thenCompose(before -> confirm(some, chunksRead, words));
    }
    return done.thenApply(all -> List.copyOf(words));
  }

  private CompletionStage<Void> confirm(
      List<PieceId> pieces, AtomicLong chunksRead, Queue<Word> words) {
    return local
        .held(pieces.stream().map(PieceId::text).toList())
        .thenCompose(
            held ->
                CompletableFuture.allOf(
                    IntStream.range(0, held.length)
                        .filter(at -> held[at] > 0 && seemsSound(pieces.get(at).text()))
                        .mapToObj(
                            at ->
                                verify(pieces.get(at), held[at], chunksRead)
                                    .thenCompose(_ -> word(pieces.get(at)))
                                    .thenAccept(words::add)
                                    .exceptionally(unread -> null))
                        .toArray(CompletableFuture<?>[]::new)));
  }

  private boolean seemsSound(String pieceId) {
    return !local.isOpen(pieceId)
        && !local.mayHoldUnflushed()
        && !copies.damaged().contains(pieceId);
  }

  /** Reads the piece with its checksums if the list of damaged pieces may have left it out. */
  private CompletableFuture<?> verify(PieceId piece, int chunks, AtomicLong chunksRead) {
    CompletableFuture<?> read = CompletableFuture.allOf();
    if (!copies.damageList().isIncomplete()) {
      return read;
    }
    if (chunksRead.getAndAdd(chunks) >= CHUNKS_READ_MAX) {
      return CompletableFuture.failedFuture(
          new ChunkStoreException(ChunkStoreException.Kind.BUSY, "left to the next question"));
    }
    for (int next = 0; next < chunks; next++) {
      int chunk = next;
      read = read.thenCompose(_ -> local.readVerified(piece.text(), chunk));
    }
    return read;
  }

  private CompletableFuture<Word> word(PieceId piece) {
    return piece instanceof PieceId.Shard
        ? local
            .sums(piece.text())
            .thenApply(sums -> new Word(piece.text(), Optional.of(sums)))
            .toCompletableFuture()
        : CompletableFuture.completedFuture(new Word(piece.text(), Optional.empty()));
  }

  boolean isWithdrawn(PieceId piece) {
    return withdrawn.contains(piece.text());
  }

  /** Confirms none of these pieces while the work runs. For one thread. */
  void withdrawing(List<String> pieceIds, Runnable work) {
    withdrawn.addAll(pieceIds);
    try {
      work.run();
    } finally {
      withdrawn.clear();
    }
  }
}
