package coffer.node.backup.service;

import coffer.durable.DurableFile;
import coffer.durable.ProcessUser;
import coffer.node.backup.format.BlobList;
import coffer.node.backup.service.NodeCall.Listed;
import coffer.node.backup.service.NodeCall.SavedFile;
import coffer.node.config.DataFolder;
import coffer.node.folder.FolderSpace;
import coffer.node.index.IndexBackup;
import coffer.node.index.SavedIndex;
import coffer.node.index.record.Extent;
import coffer.node.runtime.DamagedFile;
import coffer.node.runtime.ReadOnlyMount;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The index tables that running backups copy: folders of hard links in {@code backup/} of the data
 * folder, which the next start empties. Blocks.
 */
public final class FrozenIndexes {
  private static final Pattern NAME = Pattern.compile("[0-9A-Za-z][0-9A-Za-z._-]{0,100}");
  private static final String LIST = ".blobs";
  private static final String FOLDER = "backup";

  /** Few enough for a slow disk to read well within the time of a call between nodes. */
  private static final long STEP_BYTES = 64L << 20;

  private final Path folder;
  private final IndexBackup index;
  private final GarbageHold hold;

  FrozenIndexes(Path data, IndexBackup index, GarbageHold hold) {
    this.folder = data.resolve(FOLDER);
    this.index = index;
    this.hold = hold;
    DataFolder.delete(folder);
  }

  /** A folder for a job's temporary files, which is deleted when its {@link GarbageHold} ends. */
  public static Path folder(Path data, String job) {
    return data.resolve(FOLDER).resolve(checked(job));
  }

  /**
   * Whether this process can make files in the node's folder that the node could delete, and not as
   * with sudo.
   */
  public static boolean isOwn(Path data) throws IOException {
    return Files.isWritable(data)
        && !ReadOnlyMount.holds(data)
        && FolderSpace.allowsWrites(data)
        && Files.getOwner(data).getName().equals(ProcessUser.name());
  }

  List<SavedFile> freeze(String job, String group) throws IOException {
    dropAbandoned();
    var saved = folder(job, group);
    DurableFile.createFolders(folder.resolve(checked(job)));
    index.checkpoint(group, saved);
    if (!DamagedDatabase.listsAllTables(saved)) {
      index.reportDamage(group, "RocksDB's manifest");
      throw new IOException("RocksDB's manifest in the index of " + group + " is damaged");
    }
    var files = new ArrayList<SavedFile>();
    try (var entries = Files.newDirectoryStream(saved)) {
      for (var file : entries) {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        var name = file.getFileName().toString();
        // A table never changes; its inode number and time tell it from another of that name.
        files.add(
            new SavedFile(
                name,
                attributes.size(),
                name
                    + " "
                    + attributes.size()
                    + " "
                    + attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS)
                    + " "
                    + attributes.fileKey()));
      }
    }
    return files;
  }

  /** Writes the list of a table's blobs beside it, or its next part. */
  Listed listBlobs(NodeCall.ListBlobs call) throws IOException {
    var saved = folder(call.job(), call.group());
    var list = saved.resolve(checked(call.table()) + LIST);
    var after = HexFormat.of().parseHex(call.after());
    if (after.length == 0) {
      Files.deleteIfExists(list);
    } else if (!Files.exists(list)) {
      throw new IOException("the list of " + call.table() + " is gone: start the backup again");
    }
    Optional<byte[]> next = Optional.empty();
    var table = saved.resolve(call.table());
    var rowKeys = index.rowKeys(call.group());
    try (var writer = new BlobList.Writer(list)) {
      Consumer<Extent.Blob> listed =
          blob -> {
            try {
              writer.add(blob.blobId(), blob.storedLength());
            } catch (IOException failed) {
              throw new UncheckedIOException(failed);
            }
          };
      try (var rows = new SavedIndex(saved, rowKeys)) {
        next = rows.forSomeBlobsOf(table, after, STEP_BYTES, listed);
      } catch (IOException damaged) {
        // The backup finds the damage when it checks that file, which may be another table.
        SavedIndex.forBlobsOfDamaged(table, rowKeys, listed);
      }
    } catch (UncheckedIOException failed) {
      throw new IOException("cannot list the blobs of " + call.table(), failed.getCause());
    }
    return new Listed(
        list.getFileName().toString(),
        Files.size(list),
        "",
        next.map(HexFormat.of()::formatHex).orElse(null));
  }

  byte[] read(String job, String group, String name, long offset, int length) throws IOException {
    if (length < 0 || length > NodeCall.DATA_BYTES_MAX || offset < 0) {
      throw new IOException("cannot read " + length + " bytes at once");
    }
    var path = folder(job, group).resolve(checked(name));
    if (RowFiles.holdsRows(path)) {
      // An unreadable sector becomes a wrong checksum, for which the backup asks for another copy.
      var table = new DamagedFile(path);
      return table.read(offset, Math.clamp(table.size() - offset, 0, length));
    }
    try (var in = Files.newInputStream(path)) {
      in.skipNBytes(offset);
      return in.readNBytes(length);
    }
  }

  boolean isIntact(NodeCall.ReportDamage file) {
    return RowFiles.isIntact(folder(file.job(), file.group()).resolve(checked(file.name())));
  }

  void release(String job) {
    DataFolder.delete(folder.resolve(checked(job)));
  }

  /** Deletes what backups left that ended without a word: tables take room as long as a link is. */
  void dropAbandoned() throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (var jobs = Files.newDirectoryStream(folder)) {
      for (var job : jobs) {
        if (!hold.has(job.getFileName().toString())) {
          DataFolder.delete(job);
        }
      }
    }
  }

  private Path folder(String job, String group) {
    return folder.resolve(checked(job)).resolve(checked(group.replace('/', '.')));
  }

  private static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("not a name");
    }
    return name;
  }
}
