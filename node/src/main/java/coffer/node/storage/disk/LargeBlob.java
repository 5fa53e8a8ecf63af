package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * A blob with tables of its own: consecutive chunks are written to SST files outside the database
 * and ingested whole, so that each byte is written once. Finishing a file and ingesting it syncs
 * it, its folder and the manifest. The last file ends with a mark that the blob is complete. A blob
 * that replaces another is ingested at its end, all files at once, after the old one was deleted.
 */
final class LargeBlob implements OpenBlob {
  /** Number of chunks per SST file, about 32 MiB. */
  private static final int CHUNKS_PER_FILE = 32;

  private final ChunkStore store;
  private final BlobId id;
  private final boolean replaces;
  private final List<Path> complete = new ArrayList<>();
  private int appended;
  private int inFile;
  private @Nullable SstFileWriter writer;
  private @Nullable Path file;

  /** Until something is written, a piece with this id is not this writer's to delete. */
  private boolean begun;

  LargeBlob(ChunkStore store, BlobId id, boolean replaces) {
    this.store = store;
    this.id = id;
    this.replaces = replaces;
  }

  @Override
  public BlobId id() {
    return id;
  }

  @Override
  public void append(byte[] bytes, int length) {
    store.requireRoom(length);
    if (inFile == CHUNKS_PER_FILE) {
      completeFile();
    }
    var value = length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    store.write(
        db -> {
          var open = writer == null ? openFile(db) : writer;
          open.put(ChunkLayout.chunkKey(id, appended), value);
          return id;
        });
    appended++;
    inFile++;
  }

  @Override
  public boolean finishIfFree() {
    finish();
    return true;
  }

  @Override
  public void finish() {
    if (inFile > 0) {
      store.write(
          db -> {
            var open = writer == null ? openFile(db) : writer;
            open.put(ChunkLayout.markKey(id), ChunkLayout.blobRow(appended, true));
            return id;
          });
      completeFile();
    }
    if (replaces) {
      store.delete(List.of(id));
      ingest();
    }
  }

  @Override
  public void abandon() {
    // Free native memory first: the store may be closed already.
    closeFile();
    complete.forEach(TableFiles::remove);
    complete.clear();
    if (begun && !replaces) {
      store.delete(List.of(id));
    }
  }

  private SstFileWriter openFile(ChunkDatabase db) throws RocksDBException {
    var path = store.nextPendingFile();
    var opened = new SstFileWriter(store.largeTables(db), db.tableOptions);
    begun = true;
    writer = opened;
    file = path;
    opened.open(path.toString());
    return opened;
  }

  private void completeFile() {
    store.write(
        db -> {
          var open = writer;
          var path = file;
          if (open == null || path == null) {
            throw new IllegalStateException("no file to complete");
          }
          open.finish();
          complete.add(path);
          return id;
        });
    file = null;
    closeFile();
    inFile = 0;
    if (!replaces) {
      ingest();
    }
  }

  private void ingest() {
    if (complete.isEmpty()) {
      return;
    }
    store.write(
        db -> {
          store.shelved().change(db, id, () -> db.ingest(db.tables, complete));
          return id;
        });
    complete.forEach(TableFiles::remove);
    complete.clear();
  }

  private void closeFile() {
    if (writer != null) {
      writer.close();
      writer = null;
    }
    if (file != null) {
      TableFiles.remove(file);
      file = null;
    }
  }
}
