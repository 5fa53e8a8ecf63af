package coffer.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import coffer.kms.rootkey.RootKeys;
import coffer.node.runtime.LiveFolder;
import coffer.reader.IndexContent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The files of a store, as somebody sees them who has all root keys that it has ever had. */
final class DecryptedFiles {
  private final List<IndexContent> keys;

  /**
   * @param data a data folder with a generated root key
   */
  DecryptedFiles(Path data) {
    try (var rootKey = RootKeys.open(new RotatedFolder(data).settings().rootKey(), data)) {
      keys =
          rootKey.all().stream()
              .map(key -> new IndexContent(purpose -> key.derive(purpose, 32), List.of("region")))
              .toList();
    }
  }

  /** The bytes of a file, followed by the region's rows and log entries that are in it. */
  String text(Path file) throws IOException {
    var stored = LiveFolder.read(file);
    var text = new StringBuilder(new String(stored, ISO_8859_1));
    keys.forEach(key -> text.append(new String(key.in(stored), ISO_8859_1)));
    return text.toString();
  }
}
