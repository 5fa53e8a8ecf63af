package coffer.node.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The mounts that a process sees. Paths given to it are absolute, and without links. */
record MountTable(List<Entry> entries) {
  private static final Path FILE = Path.of("/proc/self/mountinfo");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  /**
   * @param root the folder of the file system that is mounted
   * @param point where it is mounted
   */
  record Entry(String device, Path root, Path point, String type) {
    /** Whether whoever has this volume has the other one too. */
    boolean includes(Entry other) {
      return device.equals(other.device) && other.root.startsWith(root);
    }
  }

  /** That of this process; without entries on a system that has no such table. Blocks. */
  static MountTable read() throws IOException {
    if (!Files.isReadable(FILE)) {
      return new MountTable(List.of());
    }
    // The JVM of the image has no locale, and then takes only ASCII for paths.
    var text = Files.readString(FILE, StandardCharsets.ISO_8859_1).replaceAll("\\P{ASCII}", "_");
    return parse(text.lines().toList());
  }

  /** Parses lines as proc_pid_mountinfo(5) describes them. */
  static MountTable parse(List<String> lines) {
    return new MountTable(lines.stream().map(MountTable::entry).toList());
  }

  private static Entry entry(String line) {
    var fields = List.of(line.split(" "));
    var type = fields.get(fields.indexOf("-") + 1);
    return new Entry(fields.get(2), path(fields.get(3)), path(fields.get(4)), type);
  }

  private static Path path(String field) {
    return Path.of(
        ESCAPE
            .matcher(field)
            .replaceAll(code -> "\\" + Character.toString(Integer.parseInt(code.group(1), 8))));
  }

  /** Of several mounts at one point, the last hides the others. */
  Entry entryOf(Path folder) {
    return entries.reversed().stream()
        .filter(entry -> folder.startsWith(entry.point()))
        .max(Comparator.comparingInt(entry -> entry.point().getNameCount()))
        // The table of a process in a chroot may lack its root.
        .orElseGet(() -> new Entry("", Path.of("/"), Path.of("/"), ""));
  }

  /**
   * Returns the nearest point at or above a folder at which another folder of the same file system
   * is mounted. A folder that is bound to itself, as systemd does for a service, hides nothing and
   * does not count.
   */
  Optional<Path> boundAt(Path folder) {
    var inner = entryOf(folder);
    var parent = inner.point().getParent();
    if (parent == null) {
      return Optional.empty();
    }
    var outer = entryOf(parent);
    if (!outer.device().equals(inner.device())) {
      return Optional.empty();
    }
    var hidden = outer.root().resolve(outer.point().relativize(inner.point()));
    return hidden.equals(inner.root()) ? boundAt(parent) : Optional.of(inner.point());
  }
}
