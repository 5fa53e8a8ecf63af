package coffer.node.backup.place;

import coffer.durable.DurableFile;
import coffer.durable.FolderOwner;
import coffer.node.runtime.DamagedFile;
import coffer.stage.Reason;
import java.io.BufferedInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Backups in a folder. A file is written under another name, flushed, and renamed.
 *
 * @param root created with the first file
 */
public record FolderPlace(Path root) implements BackupPlace {
  private static final String PARTIAL = ".partial-";
  private static final int SLICE_BYTES = 4 << 20;

  @Override
  public void write(String name, Content content) throws IOException {
    var file = root.resolve(name);
    var folder = file.resolveSibling("");
    DurableFile.createFolders(folder);
    FolderOwner.giveToOwnerOf(root, folder);
    var partial = folder.resolve(file.getFileName() + PARTIAL + UUID.randomUUID());
    try {
      try (var out =
          FileChannel.open(
              partial,
              EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
        for (long at = 0; at < content.length(); ) {
          var slice = content.read(at, (int) Math.min(SLICE_BYTES, content.length() - at));
          append(out, slice);
          at += slice.length;
        }
        FolderOwner.giveToOwnerOf(root, partial);
        out.force(true);
      }
      Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException failed) {
      Files.deleteIfExists(partial);
      throw failed;
    }
    DurableFile.forceFolder(folder);
  }

  private void append(FileChannel out, byte[] slice) throws IOException {
    try {
      for (var rest = ByteBuffer.wrap(slice); rest.hasRemaining(); ) {
        out.write(rest);
      }
    } catch (IOException full) {
      throw new IOException("cannot write to " + root + ": " + Reason.of(full), full);
    }
  }

  @Override
  public InputStream read(String name) throws IOException {
    try {
      return new BufferedInputStream(Files.newInputStream(root.resolve(name)), 256 << 10);
    } catch (NoSuchFileException missing) {
      throw new FileNotFoundException(root.resolve(name) + " is missing");
    }
  }

  @Override
  public InputStream readDamaged(String name) throws IOException {
    var file = root.resolve(name);
    return Files.exists(file) ? new DamagedFile(file).stream() : read(name);
  }

  @Override
  public SortedMap<String, Long> list(String folder) throws IOException {
    var found = new TreeMap<String, Long>();
    forEach(folder, found::put);
    return found;
  }

  @Override
  public void forEach(String folder, Visitor visitor) throws IOException {
    var path = root.resolve(folder);
    if (!Files.isDirectory(path)) {
      return;
    }
    try (var files = Files.newDirectoryStream(path)) {
      for (var file : files) {
        var name = file.getFileName().toString();
        long bytes;
        try {
          bytes = Files.size(file);
        } catch (NoSuchFileException deleted) {
          // By another command, since the folder was listed.
          continue;
        }
        if (!isPartial(file)) {
          visitor.file(folder + "/" + name, bytes);
        }
      }
    }
  }

  @Override
  public void delete(String name) throws IOException {
    var file = root.resolve(name);
    if (Files.deleteIfExists(file)) {
      // Otherwise a power cut could bring back a manifest, and not the files that it names.
      DurableFile.forceFolder(file.toAbsolutePath().resolveSibling(""));
    }
  }

  @Override
  public void clean() throws IOException {
    if (!Files.isDirectory(root)) {
      return;
    }
    try (var files = Files.walk(root, 2)) {
      for (var file : files.filter(FolderPlace::isPartial).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static boolean isPartial(Path file) {
    return String.valueOf(file.getFileName()).contains(PARTIAL);
  }

  @Override
  public String toString() {
    return root.toString();
  }
}
