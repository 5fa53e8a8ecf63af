package coffer.node.folder;

import coffer.durable.DurableFile;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The file {@value #FILE}, by which a data folder is told from its copies. It holds its own inode
 * number and time of birth, which no copy can take along. Mounts, containers, renames and changes
 * of owner keep both. Methods block.
 */
public record FolderLocation(Path folder) {
  static final String FILE = "location";

  /** The file's time of change. Where Java cannot read a time of birth, it answers with this. */
  private static final FileTime STAMP = FileTime.from(Instant.parse("2000-01-01T00:00:00Z"));

  private static final long UNKNOWN = 0;
  private static final int BYTES_MAX = 8192;
  private static final Pattern CONTENT = Pattern.compile("(?s)(\\S+) (\\d{1,18}) ([^\0]+)\n");

  /** Others, such as those of FUSE, may number their files anew at each mount. */
  private static final Pattern STABLE_INODES = Pattern.compile("ext[234]|xfs|btrfs|zfs|nfs4?|apfs");

  /**
   * @param bornMicros since 1970, or {@link #UNKNOWN}
   * @param path of the folder
   */
  record Identity(String inode, long bornMicros, String path) {
    /** Whether a file that was found is another one than this. */
    boolean differsFrom(Identity found, boolean inodesAreStable) {
      return bornMicros != UNKNOWN && found.bornMicros != UNKNOWN
          ? bornMicros != found.bornMicros
          : inodesAreStable && !inode.equals(found.inode);
    }
  }

  /** False for a folder without the file, which is new or of an earlier release. */
  public boolean isCopy() throws IOException {
    if (!Files.exists(file())) {
      return false;
    }
    var recorded = recorded();
    return recorded.isEmpty()
        || recorded.get().differsFrom(identityOf(file()), hasStableInodes())
        || isSnapshotOf(Path.of(recorded.get().path, FILE));
  }

  /** Makes the folder an original, as it is and where it is. */
  public void record() throws IOException {
    if (Files.exists(file()) && recorded().equals(Optional.of(identityOf(file())))) {
      return;
    }
    var draft = folder.resolve(FILE + ".partial");
    Files.deleteIfExists(draft);
    Files.createFile(
        draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.setLastModifiedTime(draft, STAMP);
    var own = identityOf(draft);
    Files.writeString(draft, own.inode + " " + own.bornMicros + " " + own.path + "\n");
    Files.setLastModifiedTime(draft, STAMP);
    DurableFile.force(draft);
    Files.move(draft, file(), StandardCopyOption.ATOMIC_MOVE);
    DurableFile.forceFolder(folder);
  }

  private Path file() {
    return folder.resolve(FILE);
  }

  private Optional<Identity> recorded() throws IOException {
    try (var in = Files.newInputStream(file())) {
      var parts = CONTENT.matcher(new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8));
      return parts.matches()
          ? Optional.of(
              new Identity(parts.group(1), Long.parseLong(parts.group(2)), parts.group(3)))
          : Optional.empty();
    }
  }

  private Identity identityOf(Path file) throws IOException {
    var found = Files.readAttributes(file, "unix:ino,creationTime");
    var born = (FileTime) Objects.requireNonNull(found.get("creationTime"));
    boolean known = born.compareTo(STAMP) > 0;
    return new Identity(
        String.valueOf(found.get("ino")),
        known ? born.to(TimeUnit.MICROSECONDS) : UNKNOWN,
        folder.toAbsolutePath().toString());
  }

  private boolean hasStableInodes() {
    try {
      return STABLE_INODES.matcher(Files.getFileStore(folder).type()).matches();
    } catch (IOException notInTheMountTable) {
      return false;
    }
  }

  /** A snapshot of a disk has the same inodes. It shows only beside its original. */
  private boolean isSnapshotOf(Path original) throws IOException {
    return Files.isRegularFile(original)
        && !Folders.inodeOf(original).equals(Folders.inodeOf(file()))
        && identityOf(original).equals(identityOf(file()));
  }
}
