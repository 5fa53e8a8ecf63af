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
  private final CheckedBlob check;
  private int appended;

  /** The bytes of the chunks in the open file, in the complete ones, and in the database. */
  private long openBytes;

  private long completeBytes;
  private long ingestedBytes;
  private int inFile;
  private @Nullable SstFileWriter writer;
  private @Nullable Path file;

  /** Until a file is ingested, a piece with this id is not this writer's to delete. */
  private boolean ingesting;

  LargeBlob(ChunkStore store, BlobId id, boolean replaces, CheckedBlob check) {
    this.check = check;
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
    openBytes += value.length;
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
      check.flushed(completeBytes);
      store.delete(List.of(id));
      ingest();
    }
    check.flushed(ingestedBytes);
  }

  @Override
  public void abandon() {
    // Free native memory first: the store may be closed already.
    closeFile();
    complete.forEach(TableFiles::remove);
    complete.clear();
    if (ingesting && !replaces) {
      check.deleteAbandoned();
    }
  }

  private SstFileWriter openFile(ChunkDatabase db) throws RocksDBException {
    var path = store.nextPendingFile();
    var opened = new SstFileWriter(store.largeTables(db), db.tableOptions);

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
          completeBytes += openBytes;
          openBytes = 0;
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
          ingesting = true;
          store.shelved().change(db, id, () -> db.ingest(db.tables, complete));
          ingestedBytes = completeBytes;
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
