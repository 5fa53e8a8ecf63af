package coffer.http.declared;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The rows of the key ring that record what has been applied. Nodes that start together take turns
 * to change them. Each write renews the turn, and fails if another node has taken it. Blocks, and
 * is for one thread at a time.
 */
final class Ledger {
  /** A node that writes nothing for this long has died, and loses its turn. */
  static final Duration SILENCE_MAX = Duration.ofSeconds(20);

  private static final Duration POLL = Duration.ofMillis(50);
  private static final String ROWS = "declared/";
  private static final String TURN = ROWS + "turn";
  private static final RowCodec<Applied> APPLIED = new RowCodec<>(Applied.class);
  private static final RowCodec<Turn> TURNS = new RowCodec<>(Turn.class);
  private static final RowCodec<Seen> SEEN = new RowCodec<>(Seen.class);

  /**
   * @param node empty if it is nobody's turn
   */
  record Turn(String node) {}

  /** The declarations that a node has last applied. */
  record Seen(String fingerprint) {}

  private final KeyRing ring;
  private final String node;
  private final LongSupplier nanoTime;

  /** The version of the turn's row while this node has the turn, and otherwise 0. */
  private long turn;

  Ledger(KeyRing ring, String node, LongSupplier nanoTime) {
    this.ring = ring;
    this.node = node;
    this.nanoTime = nanoTime;
  }

  Applied read(Declaration declared) {
    return ring.read(ROWS + declared.id())
        .map(row -> APPLIED.decode(row.value()))
        .orElse(Applied.NOTHING);
  }

  /** Needs the turn. */
  void write(Declaration declared, Applied applied) {
    var id = ROWS + declared.id();
    var row = new KeyRing.Write(id, version(id), APPLIED.encode(applied));
    if (!pass(node, turn, List.of(row))) {
      turn = 0;
      throw new IllegalStateException("another node is applying the declarations");
    }
    turn++;
  }

  boolean hasSeen(Declarations all) {
    return ring.read(ownRow())
        .filter(row -> SEEN.decode(row.value()).fingerprint().equals(all.fingerprint()))
        .isPresent();
  }

  void markSeen(Declarations all) {
    writeSeen(all.fingerprint());
  }

  void forgetSeen() {
    if (ring.read(ownRow()).isPresent()) {
      writeSeen("");
    }
  }

  private void writeSeen(String fingerprint) {
    var seen = SEEN.encode(new Seen(fingerprint));
    var row = new KeyRing.Write(ownRow(), version(ownRow()), seen);
    ring.write(List.of(row)).toCompletableFuture().join();
  }

  boolean hasTurn() {
    return turn > 0;
  }

  void awaitTurn() throws InterruptedException {
    long watched = -1;
    long since = 0;
    while (!hasTurn()) {
      var row = ring.read(TURN);
      long version = row.map(KeyRing.Row::version).orElse(0L);
      var holder = row.map(found -> TURNS.decode(found.value()).node()).orElse("");
      if (version != watched) {
        watched = version;
        since = nanoTime.getAsLong();
      }
      boolean free =
          holder.isEmpty()
              || holder.equals(node)
              || nanoTime.getAsLong() - since > SILENCE_MAX.toNanos();
      if (free && pass(node, version, List.of())) {
        turn = version + 1;
      } else {
        Thread.sleep(POLL);
      }
    }
  }

  /** The row stays, so that its version never repeats. */
  void endTurn() {
    long held = turn;
    turn = 0;
    if (held > 0) {
      pass("", held, List.of());
    }
  }

  private boolean pass(String to, long version, List<KeyRing.Write> along) {
    var writes = new ArrayList<>(along);
    writes.add(new KeyRing.Write(TURN, version, TURNS.encode(new Turn(to))));
    return ring.write(writes).toCompletableFuture().join();
  }

  private String ownRow() {
    return ROWS + "node/" + node;
  }

  private long version(String id) {
    return ring.read(id).map(KeyRing.Row::version).orElse(0L);
  }
}
