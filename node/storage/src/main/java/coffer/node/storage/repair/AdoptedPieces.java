package coffer.node.storage.repair;

import coffer.durable.DurableFile;
import coffer.node.runtime.mark.CheckedText;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.disk.LocalBlobs;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The verification of a node's pieces after it has adopted drives. What was known of damage to them
 * was lost with the predecessor's data folder, and the scrub would take a month to find it again.
 * So all are read once at the pace of repair, which rebuilds the damaged ones.
 */
public final class AdoptedPieces {
  /**
   * The name of a file that stays in the data folder until all pieces are verified. It holds the id
   * of the last verified piece.
   */
  static final String FILE = "unverified";

  private static final Logger LOG = LoggerFactory.getLogger(AdoptedPieces.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration SAVE_PAUSE = Duration.ofSeconds(30);

  private final Path file;
  private final LocalBlobs local;
  private final ScrubbedBlobs pieces;
  private final Throttle throttle;

  public AdoptedPieces(Path data, LocalBlobs local, LocalCopies copies, Throttle throttle) {
    file = data.resolve(FILE);
    this.local = local;
    pieces = new ScrubbedBlobs(local, local::catalogue, copies::record);
    this.throttle = throttle;
  }

  /**
   * Records that all pieces must be verified from the beginning. Call it before a drive is adopted,
   * so that a crash cannot skip the verification.
   */
  public static void expect(Path data) throws IOException {
    DurableFile.replace(data.resolve(FILE), new byte[0]);
  }

  /** Goes on in the background, if anything is left to verify. */
  public void start(Workers workers) {
    workers.add("verifying adopted drives", this::verify).retrying(SAVE_PAUSE).wake();
  }

  private Duration verify() throws IOException, InterruptedException {
    if (Files.notExists(file)) {
      return Worker.DONE;
    }
    var after = Optional.of(lastVerified());
    long saved = System.nanoTime();
    // The verification pauses while a drive is absent, because the catalogue omits that drive's
    // pieces and they would never be verified.
    while (local.drivesAbsent() == 0 && local.catalogue().complete()) {
      var page = pieces.next(after);
      if (page.isEmpty()) {
        Files.delete(file);
        LOG.info("verified the pieces on the adopted drives");
        return Worker.DONE;
      }
      for (var item : page) {
        item.verify(throttle);
      }
      after = Optional.of(page.getLast().name());
      Worker.recordPosition("piece " + after.get());
      if (System.nanoTime() - saved > SAVE_PAUSE.toNanos()) {
        DurableFile.replace(file, CheckedText.encode(after.get() + "\n"));
        saved = System.nanoTime();
      }
    }
    return PAUSE;
  }

  /** A damaged position would leave pieces out, so the verification then starts over. */
  private String lastVerified() {
    try {
      return CheckedText.decode(Files.readAllBytes(file)).orElse("").strip();
    } catch (IOException unreadable) {
      return "";
    }
  }
}
