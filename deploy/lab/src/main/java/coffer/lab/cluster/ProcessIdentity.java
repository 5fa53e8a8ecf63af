package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A process by its id and start, which another process with the same id does not share.
 *
 * @param start in the unit that this machine counts, after its last boot
 */
record ProcessIdentity(long pid, String start) {
  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

  /** The position of the start time in {@code /proc/PID/stat}, after the name; see proc(5). */
  private static final int START_FIELD = 19;

  /** The state of a process that has ended, while its parent has not asked how. */
  private static final String ZOMBIE = "Z";

  /** Returns the identity of a running process; empty if there is none. */
  static Optional<ProcessIdentity> of(long pid) {
    return Files.exists(BOOT) ? inProc(pid) : byJdk(pid);
  }

  /** For systems without {@code /proc}. On Linux this start would change when the clock is set. */
  static Optional<ProcessIdentity> byJdk(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().startInstant())
        .map(start -> new ProcessIdentity(pid, start.toString()));
  }

  private static Optional<ProcessIdentity> inProc(long pid) {
    try {
      var stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      // The name may contain spaces and brackets.
      var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      var boot = Files.readString(BOOT).strip();
      return fields[0].equals(ZOMBIE)
          ? Optional.empty()
          : Optional.of(new ProcessIdentity(pid, boot + "/" + fields[START_FIELD]));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }

  /** Reads what {@link #toString} wrote; empty for anything else. */
  static Optional<ProcessIdentity> parse(String text) {
    int space = text.indexOf(' ');
    try {
      return Optional.of(
          new ProcessIdentity(
              Long.parseLong(text.substring(0, Math.max(0, space))), text.substring(space + 1)));
    } catch (NumberFormatException torn) {
      return Optional.empty();
    }
  }

  /** Returns the process if it still runs. */
  Optional<ProcessHandle> running() {
    return of(pid).filter(this::equals).flatMap(same -> ProcessHandle.of(pid));
  }

  @Override
  public String toString() {
    return pid + " " + start;
  }
}
