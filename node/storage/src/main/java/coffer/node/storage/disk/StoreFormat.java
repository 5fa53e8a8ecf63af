package coffer.node.storage.disk;

import coffer.node.runtime.mark.LaterVersionException;
import coffer.node.runtime.mark.StoredVersion;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.catalogue.BuildStage;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;

/**
 * The file {@code format} of a chunk store, which holds the version of the store as text. Version 3
 * added blobs with files of their own, version 4 the catalogue. Earlier releases would not keep
 * that up to date, and refuse the store.
 */
final class StoreFormat {
  private static final String FILE = "format";
  private static final String CURRENT = "4\n";

  private StoreFormat() {}

  /**
   * Call before anything is written.
   *
   * @throws LaterVersionException when the store has the version of a later release
   */
  static void requireKnown(Path folder) throws IOException {
    StoredVersion.CHUNKS.requireKnownIn(folder.resolve(FILE));
  }

  /**
   * Writes the version of a new store, and discards a catalogue that the version does not vouch
   * for.
   *
   * @param raises whether a store of an earlier release gets the current version; without it that
   *     release can still open it, and the catalogue lasts until the store is closed
   * @throws ChunkStoreException for a store with blobs and without a version, which is older than
   *     any release
   */
  static void open(Path folder, ChunkDatabase database, boolean raises)
      throws IOException, RocksDBException {
    var file = folder.resolve(FILE);
    boolean isNew = !Files.exists(file);
    if (isNew) {
      requireEmpty(folder, database);
    } else if (Files.readString(file).equals(CURRENT)) {
      VitalFile.protect(file);
      return;
    }
    if (!database.catalogue().isEmpty()) {
      database.discardCatalogue();
    }
    if (isNew || raises) {
      VitalFile.write(file, CURRENT.getBytes(StandardCharsets.US_ASCII));
    }
    if (isNew) {
      database.catalogue().reached(new BuildStage.Complete());
    }
  }

  private static void requireEmpty(Path folder, ChunkDatabase database) throws RocksDBException {
    try (var large = database.rocks.newIterator(database.tables);
        var rows = database.rocks.newIterator(database.rows)) {
      large.seekToFirst();
      rows.seekToFirst();
      large.status();
      rows.status();
      if (large.isValid() || rows.isValid() || Files.exists(folder.resolve(ChunkStore.BLOBS))) {
        throw new ChunkStoreException(
            Kind.DAMAGED,
            "the chunk store in "
                + folder
                + " has blobs and no file \"format\". Restore the folder from a copy");
      }
    }
  }
}
