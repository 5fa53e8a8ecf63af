package coffer.lab.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The logs of all nodes, which explain findings about blobs. */
record NodeLogs(Path folder) {
  private static final Pattern BLOB_ID = Pattern.compile("\\b[0-9a-f]{32}\\b");
  private static final int LINES_MAX = 20;

  /** Appends to each finding the log lines that name the same blob. */
  List<String> explain(List<String> findings) throws IOException {
    var explained = new ArrayList<String>();
    for (var finding : findings) {
      explained.add(explain(finding));
    }
    return explained;
  }

  private String explain(String finding) throws IOException {
    var blob = BLOB_ID.matcher(finding);
    if (!blob.find()) {
      return finding;
    }
    var text = new StringBuilder(finding);
    for (var line : lines(blob.group())) {
      text.append("\n      ").append(line);
    }
    return text.toString();
  }

  /**
   * Returns the first reports of violated invariants. Unlike the status, logs outlast a restart.
   */
  List<String> violations() throws IOException {
    return lines("invariant violated: ");
  }

  private List<String> lines(String word) throws IOException {
    var found = new ArrayList<String>();
    try (var files = Files.newDirectoryStream(folder, "*.log")) {
      for (var file : files) {
        // A node that was killed may have written half of a character.
        try (var lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
          lines
              .filter(line -> line.contains(word))
              .map(line -> file.getFileName() + ": " + line)
              .forEach(found::add);
        }
      }
    }
    found.sort(null);
    return found.subList(0, Math.min(found.size(), LINES_MAX));
  }
}
