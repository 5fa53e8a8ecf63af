package coffer.node.backup.place;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The end of a lock's name, by which a command on the same machine sees that its holder is dead:
 * {@code .<machine>.<process id>.<start>}. A machine is one boot of Linux and one namespace of
 * process ids; the start is in ticks since the boot. See proc_pid_stat(5).
 */
public final class ProcessMark {
  private static final Pattern MARK = Pattern.compile(".*\\.([0-9a-f]{32})\\.(\\d+)\\.(\\d+)");
  private static final Path PROCESSES = Path.of("/proc");
  private static final int START_FIELD = 19;

  private ProcessMark() {}

  /** The mark of a running process; empty where the system does not tell. */
  public static String of(long pid) {
    try {
      var machine = machine();
      return start(Long.toString(pid)).map(at -> "." + machine + "." + pid + "." + at).orElse("");
    } catch (IOException unknown) {
      return "";
    }
  }

  /** Whether the name ends with the mark of a process that has certainly ended. */
  public static boolean hasEnded(String name) {
    var mark = MARK.matcher(name);
    try {
      return mark.matches()
          && mark.group(1).equals(machine())
          // Otherwise the processes of other users are hidden.
          && start("1").isPresent()
          && !start(mark.group(2)).equals(Optional.of(mark.group(3)));
    } catch (IOException unknown) {
      return false;
    }
  }

  private static String machine() throws IOException {
    var identity =
        Files.readString(PROCESSES.resolve("sys/kernel/random/boot_id"))
            + Files.readSymbolicLink(PROCESSES.resolve("self/ns/pid"));
    return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
        .toString()
        .replace("-", "");
  }

  /** Empty for a process that has ended, also if its parent has not noticed yet. */
  private static Optional<String> start(String pid) throws IOException {
    var process = PROCESSES.resolve(pid);
    if (Files.notExists(process)) {
      return Optional.empty();
    }
    var line = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
    var fields = line.substring(line.lastIndexOf(')') + 2).split(" ");
    return fields[0].equals("Z") ? Optional.empty() : Optional.of(fields[START_FIELD]);
  }
}
