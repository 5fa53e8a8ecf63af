package coffer.node.index.salvage;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.BlobFile;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Presents the folder of a stopped node's database as the checkpoint that {@link DamagedDatabase}
 * needs. A table that the manifest does not name is either left over from a crash and may hold
 * deleted rows, or it is in use and the manifest has lost its end. The log tells which.
 */
final class LiveTables {
  private LiveTables() {}

  /**
   * Blocks.
   *
   * @param view an empty folder, which gets links to the files
   * @param purged the index of the last entry that the log has dropped
   */
  static DamagedDatabase open(Path database, Path view, long purged) throws IOException {
    var files = Folders.list(database).stream().filter(file -> !BadInodes.isBad(file)).toList();
    for (var file : files) {
      if (RowFiles.holdsRows(file)) {
        link(file, view);
      }
    }
    // If a crash has left two, the older one was still in use, or describes the same tables.
    var manifest =
        files.stream()
            .filter(file -> file.getFileName().toString().matches("MANIFEST-\\d+"))
            .findFirst();
    if (manifest.isPresent()) {
      link(manifest.get(), view);
      Files.writeString(view.resolve("CURRENT"), manifest.get().getFileName() + "\n");
    }
    Set<Path> listed;
    try (var tables = new DamagedDatabase(view)) {
      listed = tables.listedTables();
    }
    var missing = listed.stream().filter(Files::notExists).toList();
    for (var table : missing) {
      Files.createFile(table);
    }
    if (!listed.isEmpty() && missing.isEmpty()) {
      hideLeftovers(database, view, listed, purged);
    }
    return new DamagedDatabase(view);
  }

  private static void hideLeftovers(Path database, Path view, Set<Path> listed, long purged)
      throws IOException {
    var unlisted =
        Folders.list(view).stream()
            .filter(
                file -> RowFiles.holdsRows(file) && !BlobFile.is(file) && !listed.contains(file))
            .toList();
    for (var table : unlisted) {
      Files.delete(table);
    }
    try (var rest = new DamagedDatabase(view)) {
      if (position(rest).filter(flushed -> flushed.index() < purged).isPresent()) {
        for (var table : unlisted) {
          link(database.resolve(table.getFileName()), view);
        }
      }
    }
  }

  /** The last entry that the tables have, if that is certain. */
  static Optional<LogPosition> position(DamagedDatabase tables) {
    return tables
        .certainValue(RowKeys.meta())
        .map(stored -> PositionCodec.decode(Optional.of(RowBinding.unchecked(stored))));
  }

  private static void link(Path file, Path view) throws IOException {
    Files.createSymbolicLink(view.resolve(file.getFileName()), file.toAbsolutePath());
  }
}
