package coffer.node.runtime.clock;

import coffer.node.runtime.mark.TwoSlotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * The persistent record of the time that a node has witnessed: the file {@value #NAME} of the data
 * folder, a {@link TwoSlotFile} of the time (ms since 1970), the machine's uptime at that time
 * (ms), a number that identifies its boot, and how often operators have confirmed the clock.
 */
final class PersistedTime implements AutoCloseable {
  static final String NAME = "clock";

  private static final int NUMBERS = 4;
  private static final int DEPTH_MAX = 4;

  /** Folders that exist only if a node has used the data folder. */
  private static final List<String> STORES = List.of("raft", "index", "chunks");

  private final TwoSlotFile file;
  private final long found;

  private PersistedTime(TwoSlotFile file, long found) {
    this.file = file;
    this.found = found;
  }

  /**
   * Opens the file, and creates it if there is none. Without a readable file the time is that of
   * the latest change in the stores, or the clock's if there are none.
   */
  static PersistedTime open(Path folder, long clock) throws IOException {
    var file = TwoSlotFile.openOrReplace(folder.resolve(NAME), NUMBERS);
    try {

      return new PersistedTime(
          file, file.found() ? file.number(0) : latestChange(folder).orElse(clock));
    } catch (IOException | RuntimeException failed) {
      file.close();
      throw failed;
    }
  }

  private static OptionalLong latestChange(Path folder) throws IOException {
    long latest = 0;
    for (var store : STORES) {
      var path = folder.resolve(store);
      if (Files.exists(path)) {
        try (var files = Files.walk(path, DEPTH_MAX)) {
          latest = Math.max(latest, files.mapToLong(PersistedTime::changed).max().orElse(0));
        }
      }
    }
    return latest == 0 ? OptionalLong.empty() : OptionalLong.of(latest);
  }

  private static long changed(Path file) {
    try {
      return Files.getLastModifiedTime(file).toMillis();
    } catch (IOException gone) {
      return 0;
    }
  }

  /**
   * The witnessed time now: that of the file, plus the uptime since then if the machine was not
   * rebooted.
   */
  long witnessed(Uptime uptime) {
    boolean sameBoot = file.found() && file.number(2) == uptime.boot();
    return found + (sameBoot ? Math.max(0, uptime.millis() - file.number(1)) : 0);
  }

  int confirmations() {
    return (int) file.number(3);
  }

  /** Stores the time durably. */
  void store(long witnessed, Uptime uptime, int confirmations) throws IOException {
    boolean whole = file.size() > TwoSlotFile.SLOT_BYTES;
    file.write(witnessed, uptime.millis(), uptime.boot(), confirmations);
    file.force(!whole);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
