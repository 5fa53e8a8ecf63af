package coffer.rig.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The files of a stopped node's data folder, to tell later whether anything was written. The lock
 * is left out, since a node takes it before it looks.
 *
 * @param files size and time of the last change, by name
 */
record FolderListing(Map<String, String> files) {
  static FolderListing of(Path data) throws IOException {
    var files = new HashMap<String, String>();
    try (var all = Files.walk(data)) {
      for (var file : all.filter(Files::isRegularFile).toList()) {
        files.put(
            data.relativize(file).toString(),
            Files.size(file) + " " + Files.getLastModifiedTime(file));
      }
    }
    files.remove("lock");
    return new FolderListing(files);
  }

  /** Returns the names of the files that were created, changed or deleted since another listing. */
  List<String> changedSince(FolderListing earlier) {
    return Stream.concat(files.keySet().stream(), earlier.files.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(files.get(name), earlier.files.get(name)))
        .sorted()
        .toList();
  }
}
