package coffer.node.storage.repair;

import coffer.kms.durable.DurableFile;
import coffer.kms.stage.Reason;
import coffer.logfile.PinnedFolder;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.worker.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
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

  /**
   * The most pieces that are recorded. Further damage is not recorded until repairs have made room
   * and it is found again.
   */
  static final int COPIES_MAX = 100_000;

  private final Optional<Path> file;
  private final Optional<PinnedFolder> folder;
  private final Map<String, Integer> chunks = new ConcurrentHashMap<>();
  private final AtomicBoolean unsaved = new AtomicBoolean();

  /** Reads the file, if there is one; what is unreadable in it is found again by the scrub. */
  DamagedCopies(Optional<Path> file) {
    this.file = file;
    folder = file.map(PinnedFolder::around);
    file.filter(Files::exists).ifPresent(this::load);
  }

  private void load(Path from) {
    try (var lines = Files.lines(from, StandardCharsets.ISO_8859_1)) {
      lines
          .map(LINE::matcher)
          .filter(line -> line.matches() && isPiece(line.group(1)))
          .limit(COPIES_MAX)
          .forEach(line -> chunks.put(line.group(1), Integer.valueOf(line.group(2))));
    } catch (IOException | UncheckedIOException failed) {
      LOG.warn("cannot read the list of damaged blobs in {}: {}", from, Reason.of(failed));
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
      return false;
    }
    var before = chunks.put(blobId, chunk);
    if (before == null || before != chunk) {
      unsaved.set(true);
    }
    return before == null;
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
