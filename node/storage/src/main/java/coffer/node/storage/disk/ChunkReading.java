package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.file.BlobFiles;
import coffer.node.storage.file.WriteMode;
import coffer.node.storage.journal.Journal;
import coffer.node.storage.journal.Place;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The way in which a chunk is read; reads return null when there is no such chunk.
 *
 * @param verified whether to verify the checksum of a journal record too, as always for tables;
 *     needed by callers that cannot authenticate the bytes, since they lack the key
 * @param into allocates an array of the expected length, used if it fits; without it, a new one is
 *     allocated
 */
record ChunkReading(boolean verified, Optional<Supplier<byte[]>> into) {
  static final ChunkReading UNVERIFIED = new ChunkReading(false, Optional.empty());
  static final ChunkReading VERIFIED = new ChunkReading(true, Optional.empty());

  static ChunkReading into(Supplier<byte[]> array) {
    return new ChunkReading(false, Optional.of(array));
  }

  ChunkReading intoNewArray() {
    return verified ? VERIFIED : UNVERIFIED;
  }

  byte @Nullable [] of(ChunkDatabase db, ColumnFamilyHandle family, byte[] key)
      throws RocksDBException {
    if (into.isPresent()) {
      var array = into.get().get();
      int length = db.rocks.get(family, db.verified, key, array);
      if (length == RocksDB.NOT_FOUND) {
        return null;
      }
      if (length == array.length) {
        return array;
      }
    }
    return db.rocks.get(family, db.verified, key);
  }

  /** Returns null also when the journal file was removed. */
  byte @Nullable [] of(Journal journal, Place place) throws IOException {
    if (verified) {
      return journal.readChecked(place);
    }
    return journal.read(place, array(place.bodyBytes()));
  }

  byte @Nullable [] of(BlobFiles files, BlobId blob, int chunk, WriteMode mode) throws IOException {
    return verified ? files.readChecked(blob, chunk, mode) : files.read(blob, chunk, this::array);
  }

  private byte[] array(int length) {
    var given = into.map(Supplier::get).filter(array -> array.length == length);
    return given.orElseGet(() -> new byte[length]);
  }
}
