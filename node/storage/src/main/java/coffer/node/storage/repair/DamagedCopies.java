package coffer.node.storage.repair;

import coffer.durable.DurableFile;
import coffer.logfile.PinnedFolder;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.stage.Reason;
import coffer.worker.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pieces on this node that are known to be damaged, each with the number of one damaged chunk.
 * A file keeps them over restarts, as lines of {@code <piece id> <chunk>}. Safe for use by several
 * threads.
 */
final class DamagedCopies {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedCopies.class);
  private static final Pattern LINE = Pattern.compile("(" + PieceId.FORM + ") ([0-9]{1,9})");
  private static final Pattern OVERFLOW = Pattern.compile("overflow ([0-9]{1,18})");

  /** The time of an overflow that the scrub has not dated yet. It is later than any scrub. */
  private static final long UNDATED = 999_999_999_999_999_999L;

  private static final long NEVER = -1;

  /**
   * The most pieces that are recorded. Further damage makes the list {@linkplain #isIncomplete
   * incomplete}.
   */
  static final int COPIES_MAX = 100_000;

  private final Optional<Path> file;
  private final Optional<PinnedFolder> folder;
  private final Map<String, Integer> chunks = new ConcurrentHashMap<>();
  private final AtomicBoolean unsaved = new AtomicBoolean();

  /** When damage was last left out, in ms since 1970. */
  private final AtomicLong overflowMillis = new AtomicLong(NEVER);

  /** Reads the file, if there is one; what is unreadable in it is found again by the scrub. */
  DamagedCopies(Optional<Path> file) {
    this.file = file;
    folder = file.map(PinnedFolder::around);
    file.filter(Files::exists).ifPresent(this::load);
  }

  private void load(Path from) {
    try (var lines = Files.lines(from, StandardCharsets.ISO_8859_1)) {
      lines.forEach(this::loadLine);
    } catch (IOException | UncheckedIOException failed) {
      LOG.warn("cannot read the list of damaged blobs in {}: {}", from, Reason.of(failed));
    }
  }

  private void loadLine(String line) {
    var piece = LINE.matcher(line);
    var overflow = OVERFLOW.matcher(line);
    if (overflow.matches()) {
      overflowMillis.set(Long.parseLong(overflow.group(1)));
    } else if (piece.matches() && isPiece(piece.group(1)) && chunks.size() < COPIES_MAX) {
      chunks.put(piece.group(1), Integer.valueOf(piece.group(2)));
    }
  }

  /** Whether a text is the id of a piece. */
  static boolean isPiece(String text) {
    try {
      return BlobId.parse(text).hex().equals(text);
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /**
   * Records a damaged piece. Returns false if it was known already, or if there is no room for it.
   */
  boolean add(String blobId, int chunk) {
    if (chunks.size() >= COPIES_MAX && !chunks.containsKey(blobId)) {
      if (overflowMillis.getAndSet(UNDATED) != UNDATED) {
        unsaved.set(true);
      }
      return false;
    }
    var before = chunks.put(blobId, chunk);
    if (before == null || before != chunk) {
      unsaved.set(true);
    }
    return before == null;
  }

  /** Whether damage was left out for lack of room, and no whole scrub has followed. */
  boolean isIncomplete() {
    return overflowMillis.get() != NEVER;
  }

  /**
   * Dates the last overflow, and forgets it once a scrub that began later has read all pieces.
   *
   * @param lastPass the start of the scrub's last completed pass
   */
  void scrubbed(Instant now, Optional<Instant> lastPass) {
    long before = overflowMillis.get();
    long after = before;
    if (before == UNDATED) {
      after = now.toEpochMilli();
    } else if (lastPass.filter(begun -> begun.toEpochMilli() > before).isPresent()) {
      after = NEVER;
    }
    if (after != before && overflowMillis.compareAndSet(before, after)) {
      unsaved.set(true);
    }
  }

  /** Returns whether it was listed. */
  boolean remove(String blobId) {
    boolean listed = chunks.remove(blobId) != null;
    if (listed) {
      unsaved.set(true);
    }
    return listed;
  }

  OptionalInt chunk(String blobId) {
    var chunk = chunks.get(blobId);
    return chunk == null ? OptionalInt.empty() : OptionalInt.of(chunk);
  }

  /** A view that follows later changes. */
  Set<String> blobIds() {
    return Collections.unmodifiableSet(chunks.keySet());
  }

  /** Writes the file if anything has changed; false if the next call must try again. Blocks. */
  synchronized boolean save() {
    if (file.isEmpty() || !unsaved.getAndSet(false)) {
      return true;
    }
    if (folder.filter(PinnedFolder::isReplaced).isPresent()) {
      unsaved.set(true);
      return false;
    }
    var text = new StringBuilder();
    long overflow = overflowMillis.get();
    if (overflow != NEVER) {
      text.append("overflow ").append(overflow).append('\n');
    }
    chunks.forEach((blobId, chunk) -> text.append(blobId).append(' ').append(chunk).append('\n'));
    try {
      if (text.isEmpty()) {
        Files.deleteIfExists(file.get());
      } else {
        DurableFile.replace(file.get(), text.toString().getBytes(StandardCharsets.US_ASCII));
      }
      return true;
    } catch (IOException failed) {
      unsaved.set(true);
      Worker.recordFailure(failed);
      return false;
    }
  }
}
