package coffer.node.storage.disk;

import coffer.durable.DurableFile;
import coffer.node.runtime.DamagedFile;
import coffer.node.storage.BlobId;
import coffer.node.storage.journal.Place;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of the journal whose blobs were deleted. Without this list each start would bring
 * those blobs back, with no row that names them, as if the index had lost rows.
 *
 * <p>A file with the number of the journal's file has {@code blob id (16) | offset (u32)} for each.
 * It is neither synced nor checked: an entry that is lost or changed matches no record, and its
 * blob goes through the quarantine.
 */
final class DeletedRecords {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedRecords.class);
  private static final int ENTRY_BYTES = BlobId.BYTES + Integer.BYTES;

  private final Path folder;

  /** The entries of one file. */
  private final Set<ByteBuffer> entries = new HashSet<>();

  private long entriesOf = -1;

  /**
   * @param folder created with the first entry
   */
  DeletedRecords(Path folder) {
    this.folder = folder;
  }

  /** Whether a record is listed; for the replay, which asks file by file, from one thread. */
  boolean has(BlobId blob, Place place) throws IOException {
    if (entriesOf != place.file()) {
      entriesOf = place.file();
      entries.clear();
      var file = file(place.file());
      var bytes =
          Files.exists(file)
              ? new DamagedFile(file).read(0, Math.toIntExact(Files.size(file)))
              : new byte[0];
      for (int at = 0; at + ENTRY_BYTES <= bytes.length; at += ENTRY_BYTES) {
        entries.add(ByteBuffer.wrap(bytes, at, ENTRY_BYTES));
      }
    }
    return !entries.isEmpty() && entries.contains(entry(blob, place));
  }

  /** Lists the records of a blob. Never fails, since a full disk must allow deletions. */
  void add(JournaledBlob blob) {
    try {
      for (int chunk = 0; chunk < blob.chunks(); chunk++) {
        var place = blob.place(chunk);
        if (place != null) {
          // Creates no parent: a store that is gone must not reappear in its mount point.
          if (Files.isDirectory(folder.resolveSibling(""))) {
            DurableFile.createFolders(folder);
          }
          var entry = entry(blob.id(), place).array();
          Files.write(
              file(place.file()), entry, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
      }
    } catch (IOException failed) {
      LOG.debug("blob {} will be back after a restart: {}", blob.id(), Reason.of(failed));
    }
  }

  /** Drops the lists of all other files than these, before any is written to. */
  void keepOnly(List<Long> numbers) throws IOException {
    entries.clear();
    if (Files.isDirectory(folder)) {
      var kept = numbers.stream().map(this::file).toList();
      try (var files = Files.newDirectoryStream(folder, file -> !kept.contains(file))) {
        for (var file : files) {
          Files.delete(file);
        }
      }
    }
  }

  /** Drops the list of a file that has left the journal. */
  void drop(long number) throws IOException {
    Files.deleteIfExists(file(number));
  }

  private Path file(long number) {
    return folder.resolve(Long.toString(number));
  }

  private static ByteBuffer entry(BlobId blob, Place place) {
    return ByteBuffer.allocate(ENTRY_BYTES)
        .put(blob.bytes(), 0, BlobId.BYTES)
        .putInt(place.offset())
        .flip();
  }
}
