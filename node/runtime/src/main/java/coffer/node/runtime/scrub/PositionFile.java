package coffer.node.runtime.scrub;

import coffer.durable.DurableFile;
import coffer.logfile.PinnedFolder;
import coffer.node.runtime.mark.CheckedText;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of a {@link ScrubPosition}. Losing it only makes the scrub begin anew. Blocks. */
record PositionFile(Path path, PinnedFolder folder) {
  private static final Logger LOG = LoggerFactory.getLogger(PositionFile.class);
  private static final int BYTES_MAX = 8192;

  PositionFile(Path path) {
    this(path, PinnedFolder.around(path));
  }

  Optional<ScrubPosition> read() {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(path)) {
      var content = in.readNBytes(BYTES_MAX);
      // Releases before 0.5.0 wrote no checksum. Text with a wrong one does not parse.
      var text =
          CheckedText.decode(content)
              .orElseGet(() -> new String(content, StandardCharsets.ISO_8859_1));
      return Optional.of(ScrubPosition.parse(text).orElseThrow(() -> new IOException("damaged")));
    } catch (IOException failed) {
      LOG.warn("cannot read {}, so the scrub starts over: {}", path, Reason.of(failed));
      return Optional.empty();
    }
  }

  void write(ScrubPosition position) {
    if (folder.isReplaced()) {
      return;
    }
    try {
      DurableFile.replace(path, CheckedText.encode(position.text()));
    } catch (IOException failed) {
      LOG.debug("cannot save the position of the scrub: {}", Reason.of(failed));
    }
  }
}
