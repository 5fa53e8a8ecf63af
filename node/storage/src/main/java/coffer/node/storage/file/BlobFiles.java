package coffer.node.storage.file;

import coffer.durable.DurableFile;
import coffer.node.peer.placement.TableSizes;
import coffer.node.runtime.DiskErrors;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.Violations;
import coffer.node.storage.file.BlobFooter.Form;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blobs that have a file each, with all chunks and a {@link BlobFooter}. A file is written in
 * the folder {@code new}, under a name that is durable already. Once its content is, it is renamed
 * to {@code <2 hex digits>/<blob id>.blob}. That name is not flushed: after a power cut the file
 * may be in {@code new} again, and gets its name at the next start. So files with such names are
 * always whole. Safe for use by several threads, with one at a time for each {@link NewBlobFile}.
 */
public final class BlobFiles {
  private static final Logger LOG = LoggerFactory.getLogger(BlobFiles.class);
  private static final String SUFFIX = ".blob";

  /** Folders are numbered from 0 to one less than this. */
  public static final int FOLDER_COUNT = TableSizes.ofJvm().blobFolders();

  /**
   * The time that has a folder of its own, as a power of two in milliseconds: 17 minutes. Changes
   * of one folder at a time are fewer writes than those of many.
   */
  private static final int FOLDER_MILLIS_BITS = 20;

  /** Shared by all drives, so that their number does not multiply the memory. */
  private static final BlockBuffers BUFFERS = new BlockBuffers();

  private final Path folder;

  /** The same folder: some file systems, XFS among them, follow no link without waiting. */
  private final Path unlinked;

  private final PreparedFiles prepared;

  /** Whole files that a crash left in {@code new}, and that the disk refused to rename. */
  private final Map<BlobId, Path> unnamed = new ConcurrentHashMap<>();

  private BlobFiles(Path folder) throws IOException {
    this.folder = folder;
    var absolute = folder.toAbsolutePath();
    unlinked = absolute.resolveSibling("").toRealPath().resolve(absolute.getFileName());
    this.prepared = new PreparedFiles(folder.resolve("new"));
  }

  /** Opens the folder, which may be absent, and completes or deletes what a crash left in it. */
  public static BlobFiles open(Path folder, Violations violations) throws IOException {
    var files = new BlobFiles(folder);
    for (var left : files.prepared.left()) {
      try {
        files.completeOrDelete(left, violations);
      } catch (IOException failed) {
        if (!DiskErrors.isIoError(failed)
            && !DiskErrors.isWriteProtected(failed)
            && !DiskErrors.isFull(failed)) {
          throw failed;
        }
        LOG.debug("{} is left to the next start: {}", left, Reason.of(failed));
      }
    }
    return files;
  }

  private void completeOrDelete(Path left, Violations violations) throws IOException {
    boolean isEmpty = Files.size(left) == 0;
    var blob = isEmpty ? Optional.<BlobId>empty() : whole(left);
    if (blob.isEmpty()) {
      if (isEmpty || !LeftoverCheck.isFinished(left)) {
        Files.delete(left);
      } else {
        var _ =
            violations.report(
                Invariant.LEFTOVER_IS_UNFINISHED,
                left + " would be deleted as unfinished, but has all its checksums");
      }
      return;
    }
    LOG.info("blob {} was finished just before a crash", blob.get());
    unnamed.put(blob.get(), left);
    // A killed process may not have flushed it.
    DurableFile.force(left);
    name(left, blob.get());
  }

  /** The blob in a file, if all of it is there. */
  private static Optional<BlobId> whole(Path path) throws IOException {
    try (var file = FileChannel.open(path)) {
      var footer = BlobFooter.of(file, Form.COPY);
      if (footer.isEmpty()) {
        footer = BlobFooter.of(file, Form.SHARD);
      }
      for (int chunk = 0; footer.isPresent() && chunk < footer.get().sums().length; chunk++) {
        var bytes = read(file, footer.get().blob(), chunk, byte[]::new);
        if (bytes == null || !footer.get().matches(chunk, bytes)) {
          return Optional.empty();
        }
      }
      return footer.map(BlobFooter::blob);
    }
  }

  /** Starts the file of a blob, which is not visible before {@link #name}. */
  public NewBlobFile create(BlobId blob, WriteMode mode) throws IOException {
    try {
      return new NewBlobFile(blob, prepared.take(), mode, BUFFERS);
    } catch (NoSuchFileException deleted) {
      prepared.discard();
      return new NewBlobFile(blob, prepared.take(), mode, BUFFERS);
    }
  }

  /** Makes a file that is {@link NewBlobFile#complete} visible; it replaces an older replica. */
  public void name(Path file, BlobId blob) throws IOException {
    var path = path(folder, blob);
    try {
      Files.move(file, path, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException first) {
      PreparedFiles.createFolder(path.resolveSibling(""));
      Files.move(file, path, StandardCopyOption.ATOMIC_MOVE);
    }
    unnamed.remove(blob);
  }

  private Path path(BlobId blob) {
    return unnamed.getOrDefault(blob, path(folder, blob));
  }

  private static Path path(Path root, BlobId blob) {
    return root.resolve(HexFormat.of().toHexDigits((byte) folderOf(blob)))
        .resolve(blob.hex() + SUFFIX);
  }

  private Path folder(int number) {
    return folder.resolve(HexFormat.of().toHexDigits((byte) number));
  }

  /** The number of the folder that has the blob's file. */
  public static int folderOf(BlobId blob) {
    return (int) ((blob.millis() >>> FOLDER_MILLIS_BITS) % FOLDER_COUNT);
  }

  /**
   * Reads a chunk, which the caller must authenticate; null if there is none.
   *
   * @param array returns an array of the given length
   */
  public byte @Nullable [] read(BlobId blob, int chunk, IntFunction<byte[]> array)
      throws IOException {
    try (var file = FileChannel.open(path(blob))) {
      return read(file, blob, chunk, array);
    } catch (NoSuchFileException absent) {
      return null;
    }
  }

  /** Reads some bytes, which the caller must authenticate; null if the file does not have them. */
  public byte @Nullable [] readRange(BlobId blob, StoredRange range) throws IOException {
    try (var file = FileChannel.open(path(blob))) {
      var bytes = new byte[range.length()];
      return BlobFooter.fill(file, bytes, range.from()) ? bytes : null;
    } catch (NoSuchFileException absent) {
      return null;
    }
  }

  /**
   * Reads at most a chunk's length from anywhere in a blob, if the {@link PageCache} has it. Never
   * blocks; the caller must authenticate the bytes.
   */
  public boolean readCached(BlobId blob, long from, byte[] into, int length) {
    var passage = BUFFERS.take().limit(length);
    try {
      boolean found = PageCache.read(path(unlinked, blob), from, passage);
      if (found) {
        passage.get(into, 0, length);
      }
      return found;
    } finally {
      BUFFERS.give(passage);
    }
  }

  /**
   * As {@link #read}; fails with {@link Kind#DAMAGED} when the disk has changed the bytes.
   *
   * @param mode if direct, the chunk comes from the disk itself, and takes no room in the page
   *     cache from those that clients read
   */
  public byte @Nullable [] readChecked(BlobId blob, int chunk, WriteMode mode) throws IOException {
    var path = path(blob);
    try (var file = FileChannel.open(path)) {
      var footer = footer(file, blob);
      if (footer.isPresent() && (chunk < 0 || chunk >= footer.get().sums().length)) {
        return null;
      }
      var bytes =
          footer.isEmpty()
              ? null
              : switch (mode) {
                case CACHED -> read(file, blob, chunk, byte[]::new);
                case DIRECT -> readDirect(path, chunk, footer.get().storedBytes());
              };
      if (bytes == null || !footer.get().matches(chunk, bytes)) {
        throw new ChunkStoreException(Kind.DAMAGED, "the file of blob " + blob + " is damaged");
      }
      return bytes;
    } catch (NoSuchFileException absent) {
      return null;
    }
  }

  /** Reads the whole blocks around a chunk; null if the file ends before it does. */
  private byte @Nullable [] readDirect(Path path, int chunk, long storedBytes) throws IOException {
    long from = (long) chunk * BlobStore.CHUNK_BYTES;
    var bytes = new byte[(int) Math.min(BlobStore.CHUNK_BYTES, storedBytes - from)];
    int before = (int) (from % BlockBuffers.BLOCK_BYTES);
    int end = before + bytes.length;
    var blocks = BUFFERS.take();
    try (var file = WriteMode.DIRECT.open(path, StandardOpenOption.READ)) {
      blocks.limit(Math.ceilDiv(end, BlockBuffers.BLOCK_BYTES) * BlockBuffers.BLOCK_BYTES);
      if (file.read(blocks, from - before) < end) {
        return null;
      }
      blocks.get(before, bytes);
      return bytes;
    } finally {
      BUFFERS.give(blocks);
    }
  }

  private static byte @Nullable [] read(
      FileChannel file, BlobId blob, int chunk, IntFunction<byte[]> array) throws IOException {
    long fileBytes = file.size();
    int chunks = Form.of(blob).chunksIn(fileBytes);
    long from = (long) chunk * BlobStore.CHUNK_BYTES;
    long end = fileBytes - Form.of(blob).bytesIn(fileBytes);
    if (chunk < 0 || chunk >= chunks || from >= end) {
      return null;
    }
    var bytes = array.apply((int) Math.min(BlobStore.CHUNK_BYTES, end - from));
    return BlobFooter.fill(file, bytes, from) ? bytes : null;
  }

  private static Optional<BlobFooter> footer(FileChannel file, BlobId blob) throws IOException {
    return BlobFooter.of(file, Form.of(blob)).filter(footer -> footer.blob().equals(blob));
  }

  /** The sums in a shard's footer; fails with {@link Kind#MISSING} or {@link Kind#DAMAGED}. */
  public ShardSums sums(BlobId shard) throws IOException {
    try (var file = FileChannel.open(path(shard))) {
      return footer(file, shard)
          .flatMap(BlobFooter::shards)
          .orElseThrow(
              () ->
                  new ChunkStoreException(
                      Kind.DAMAGED, "the file of shard " + shard + " is damaged"));
    } catch (NoSuchFileException absent) {
      throw new ChunkStoreException(Kind.MISSING, "shard " + shard);
    }
  }

  /** Number of the blob's chunks; 0 if it is missing or its footer is damaged. */
  public int held(BlobId blob) throws IOException {
    return Math.toIntExact(Math.ceilDiv(storedBytes(blob).orElse(0), BlobStore.CHUNK_BYTES));
  }

  /** The length of the blob's chunks; 0 if its footer is damaged, empty if it has no file. */
  public OptionalLong storedBytes(BlobId blob) throws IOException {
    var path = path(blob);
    // Every blob that another node sends is asked for first, and an exception takes longer.
    if (!Files.exists(path)) {
      return OptionalLong.empty();
    }
    try (var file = FileChannel.open(path)) {
      return OptionalLong.of(footer(file, blob).map(BlobFooter::storedBytes).orElse(0L));
    } catch (NoSuchFileException absent) {
      return OptionalLong.empty();
    } catch (IOException failed) {
      if (!DiskErrors.isIoError(failed)) {
        throw failed;
      }
      return OptionalLong.of(0);
    }
  }

  /** Whether the blob has a file of the right size for chunks of this length. Does not open it. */
  public boolean hasLength(BlobId blob, long storedBytes) {
    long fileBytes = path(blob).toFile().length();
    return fileBytes - Form.of(blob).bytesIn(fileBytes) == storedBytes;
  }

  /** Deletes a blob, if there is one. Not flushed: a lost deletion is repeated as garbage. */
  public void delete(BlobId blob) throws IOException {
    Files.deleteIfExists(path(blob));
  }

  /** The stamp of a folder; empty if there is no such folder. */
  public Optional<FolderStamp> stamp(int number) throws IOException {
    return FolderStamp.of(folder(number));
  }

  /** Visits the blobs of a folder in any order, by the names of their files alone. */
  public void list(int number, Consumer<BlobId> visitor) throws IOException {
    try (var files = Files.newDirectoryStream(folder(number))) {
      for (var file : files) {
        blobOf(file).filter(blob -> folderOf(blob) == number).ifPresent(visitor);
      }
    } catch (NoSuchFileException | NotDirectoryException absent) {
      LOG.trace("there is no folder {}", number);
    } catch (DirectoryIteratorException unread) {
      throw unread.getCause();
    }
  }

  private static Optional<BlobId> blobOf(Path file) {
    var name = file.getFileName().toString();
    try {
      return Optional.of(name)
          .filter(it -> it.endsWith(SUFFIX))
          .map(it -> BlobId.parse(it.substring(0, it.length() - SUFFIX.length())))
          .filter(blob -> blob.lane() == BlobId.Lane.FILE);
    } catch (IllegalArgumentException foreign) {
      LOG.debug("{} is not the file of a blob", file);
      return Optional.empty();
    }
  }
}
