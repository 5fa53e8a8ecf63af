package coffer.node.storage.repair;

import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ShardSums;
import coffer.node.storage.disk.LocalBlobs;
import java.time.Duration;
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
final class RepairHandler {
  /** The most pieces in one question; the footer of each shard is read. */
  static final int PIECES_MAX = 256;

  static final PeerRoute<List<Question>, List<Word>> CONFIRM =
      new PeerRoute<>(
          PeerPath.CONFIRM_PIECES,
          BodyCodec.lines(PIECES_MAX, Question::line, Question::parse),
          BodyCodec.lines(PIECES_MAX, Word::line, Word::parse),
          Duration.ofSeconds(30));

  /** The timeout is long, because all conversions wait while a node counts as absent. */
  static final PeerRoute<Nothing, DriveCounts.OfNode> DRIVES =
      new PeerRoute<>(
          PeerPath.COUNT_DRIVES,
          BodyCodec.EMPTY,
          BodyCodec.LINES.as(
              drives -> List.of(String.valueOf(drives.writable()), String.valueOf(drives.absent())),
              lines ->
                  new DriveCounts.OfNode(
                      Integer.parseInt(lines.get(0)), Integer.parseInt(lines.get(1)))),
          Duration.ofSeconds(15));

  /** Takes the ids of pieces that seemed damaged. */
  static final PeerRoute<List<String>, Nothing> RECHECK =
      new PeerRoute<>(
          PeerPath.RECHECK_PIECES,
          BodyCodec.lines(PIECES_MAX, id -> id, line -> BlobId.parse(line).hex()),
          BodyCodec.EMPTY,
          Duration.ofSeconds(3));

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

  List<Responder> responders() {
    return List.of(
        CONFIRM.answerLater((_, questions) -> confirm(questions)),
        DRIVES.answerNow((_, _) -> new DriveCounts.OfNode(local.drives(), local.drivesAbsent())),
        RECHECK.answerNow(
            (_, pieceIds) -> {
              pieceIds.forEach(copies::recheck);
              return Nothing.NOTHING;
            }));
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
  void withdrawing(List<String> pieceIds, Withdrawal work) throws InterruptedException {
    withdrawn.addAll(pieceIds);
    try {
      work.run();
    } finally {
      withdrawn.clear();
    }
  }

  /** The work for which pieces are withdrawn. */
  @FunctionalInterface
  interface Withdrawal {
    void run() throws InterruptedException;
  }
}
