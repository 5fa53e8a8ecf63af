package coffer.node.storage.disk;

import coffer.durable.DurableFile;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.Folders;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import coffer.node.storage.journal.OpenMode;
import coffer.node.storage.journal.UnreadRecordException;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;

/** The parts of a {@link ChunkStore} that hold files open. A recovery replaces them together. */
record StoreContents(OpenMode mode, ChunkDatabase database, PackedBlobs packed)
    implements AutoCloseable {
  /**
   * @param raisesFormat as in {@link StoreFormat#open}
   * @param onFull called when a journal file has become full
   */
  record Setup(
      Path folder,
      int drives,
      boolean raisesFormat,
      DiskAccess access,
      Runnable onFull,
      Violations violations) {}

  static StoreContents open(Setup setup, OpenMode mode) throws IOException, RocksDBException {
    var folder = setup.folder();
    if (mode != OpenMode.READ) {
      DatabaseSalvage.install(folder);
      DurableFile.createFolders(folder.resolve(ChunkDatabase.FOLDER));
      DurableFile.createFolders(folder.resolve("pending"));
      for (var left : Folders.list(folder.resolve("pending"))) {
        Files.deleteIfExists(left);
      }
    }
    var database = ChunkDatabase.open(folder, setup.drives(), mode);
    try {
      if (mode != OpenMode.READ) {
        StoreFormat.open(folder, database, setup.raisesFormat());
      }
      return new StoreContents(
          mode,
          database,
          new PackedBlobs(
              folder.resolve("journal"), database, setup.access(), setup.onFull(), mode));
    } catch (IOException | RocksDBException | RuntimeException failed) {
      database.close();
      if (failed instanceof UnreadRecordException) {
        var _ = setup.violations().report(Invariant.LEFTOVER_IS_UNFINISHED, Reason.of(failed));
      }
      throw failed;
    }
  }

  @Override
  public void close() throws IOException {
    try (database) {
      packed.close();
    }
  }
}
