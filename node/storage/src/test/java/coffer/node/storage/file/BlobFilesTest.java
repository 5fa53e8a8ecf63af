package coffer.node.storage.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import coffer.node.runtime.LiveFolder;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BlobFilesTest {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;
  private static final int[] LENGTHS = {
    1, 4096, CHUNK - 1, CHUNK, CHUNK + 1, 16 * CHUNK, 16 * CHUNK + 1, 17 * CHUNK + 9999
  };

  @TempDir Path folder;
  private BlobFiles files;
  private final Violations violations = new Violations();

  @BeforeEach
  void open() throws IOException {
    files = BlobFiles.open(folder.resolve("blobs"), violations);
  }

  @AfterEach
  void crashesAndDamageViolateNothing() {
    assertEquals(List.of(), violations.messages());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2 * CHUNK + 5})
  void finishedFileWhoseFooterIsNotUnderstoodIsKept(int length) throws IOException {
    var blob = write(newId(), random(length), WriteMode.CACHED);
    var bytes = ByteBuffer.wrap(Files.readAllBytes(file(blob)));
    Files.delete(file(blob));
    int last = bytes.limit() - Integer.BYTES;
    bytes.put(last - 1, (byte) 9);
    var footer = Arrays.copyOfRange(bytes.array(), length, last);
    bytes.putInt(last, BlobFooter.sum(footer, footer.length));
    var left = Files.write(folder.resolve("blobs/new/left"), bytes.array());

    var found = new Violations();
    BlobFiles.open(folder.resolve("blobs"), found);
    assertEquals(List.of(Invariant.LEFTOVER_IS_UNFINISHED), found.invariants());
    assertTrue(Files.exists(left));
  }

  @ParameterizedTest
  @EnumSource(WriteMode.class)
  void chunksAreReadAsWritten(WriteMode mode) throws IOException {
    var expected = new HashMap<BlobId, Integer>();
    for (int length : LENGTHS) {
      var bytes = random(length);
      var blob = write(newId(), bytes, mode);
      int chunks = (length + CHUNK - 1) / CHUNK;
      expected.put(blob, chunks);
      for (int chunk = 0; chunk < chunks; chunk++) {
        var part = part(bytes, chunk);
        assertArrayEquals(part, files.read(blob, chunk, byte[]::new));
        assertArrayEquals(part, checked(blob, chunk));
      }
      for (int none : new int[] {-1, chunks, chunks + 1}) {
        assertNull(files.read(blob, none, byte[]::new));
      }
      assertNull(checked(blob, chunks));
      assertEquals(chunks, files.held(blob));
    }
    open();
    assertEquals(expected, listed());
    for (var blob : expected.keySet()) {
      files.delete(blob);
      files.delete(blob);
      assertNull(files.read(blob, 0, byte[]::new));
      assertNull(checked(blob, 0));
      assertEquals(0, files.held(blob));
    }
    assertEquals(Map.of(), listed());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void bytesInMemoryAreReadWithoutWaiting() throws IOException {
    assertTrue(PageCache.LINKED.join().isPresent());
    var bytes = random(2 * CHUNK);
    var blob = write(newId(), bytes, WriteMode.CACHED);
    var read = new byte[70_000];
    boolean found = files.readCached(blob, CHUNK - 5, read, read.length);
    var kind = Files.getFileStore(folder).type();
    // Some file systems, tmpfs among them, have no such reads.
    assertTrue(found || !Set.of("ext4", "xfs").contains(kind), kind);
    if (found) {
      assertArrayEquals(Arrays.copyOfRange(bytes, CHUNK - 5, CHUNK - 5 + read.length), read);
    }
    assertFalse(files.readCached(blob, 2L * CHUNK - 5, read, read.length), "beyond its end");
    files.delete(blob);
    assertFalse(files.readCached(blob, 0, read, read.length));
  }

  @ParameterizedTest
  @EnumSource(WriteMode.class)
  void appendsOfAnyLengthAreReadBack(WriteMode mode) throws IOException {
    var appends = List.of(random(65_552), random(7), random(9), random(300_000), random(1));
    try (var file = files.create(newId(), mode)) {
      for (int count = 0; count < appends.size(); count++) {
        file.append(appends.get(count), appends.get(count).length);
        for (int earlier = 0; earlier <= count; earlier++) {
          assertArrayEquals(appends.get(earlier), file.reread(earlier));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(WriteMode.class)
  void unfinishedFileIsReadBackAndVerified(WriteMode mode) throws IOException {
    var bytes = random(3 * CHUNK);
    try (var file = files.create(newId(), mode)) {
      for (int chunk = 0; chunk < 3; chunk++) {
        file.append(part(bytes, chunk), CHUNK);
        assertArrayEquals(part(bytes, chunk), file.reread(chunk));
        assertArrayEquals(part(bytes, 0), file.reread(0));
      }
      for (var path : Folders.list(folder.resolve("blobs/new"))) {
        Files.write(path, new byte[3 * CHUNK]);
      }
      assertThrows(ChunkStoreException.class, () -> file.reread(1));
    }
  }

  @ParameterizedTest
  @EnumSource(WriteMode.class)
  @EnabledOnOs(OS.LINUX)
  void blocksAreAllocatedALittleAheadAndAreNoPartOfTheBlob(WriteMode mode) throws IOException {
    var blob = newId();
    try (var file = files.create(blob, mode)) {
      file.allocateAhead(1L << 30);
      file.append(random(CHUNK), CHUNK);
      files.name(file.complete(Optional.empty()), blob);
    }
    assertEquals(1, files.held(blob));
    assertArrayEquals(random(CHUNK), checked(blob, 0));
    var stat = new ProcessBuilder("stat", "-c", "%b", file(blob).toString()).start();
    try (var blocks = stat.inputReader()) {
      assertEquals(16, Long.parseLong(blocks.readLine()) * 512 / CHUNK);
    }
  }

  @Test
  void blobIsInvisibleUntilItIsFinished() throws IOException {
    var blob = write(newId(), random(CHUNK), WriteMode.CACHED);
    var before = files.read(blob, 0, byte[]::new);
    try (var again = files.create(blob, WriteMode.CACHED)) {
      again.append(random(9), 9);
      assertArrayEquals(before, checked(blob, 0));
    }
    assertArrayEquals(before, checked(blob, 0));
    write(blob, random(9), WriteMode.CACHED);
    assertArrayEquals(random(9), checked(blob, 0));
  }

  /** A file's last name is not flushed, but its first one and its content are. */
  @ParameterizedTest
  @EnumSource(WriteMode.class)
  void finishedBlobsSurvivePowerCut(WriteMode mode) throws IOException {
    var lost = write(newId(), random(2 * CHUNK + 5), mode);
    var replaced = write(newId(), random(70), mode);
    Files.move(file(lost), folder.resolve("blobs/new/lost"));
    Files.copy(file(replaced), folder.resolve("blobs/new/again"));
    flip(file(replaced), 3);
    open();
    assertEquals(Map.of(lost, 3, replaced, 1), listed());
    for (int chunk = 0; chunk < 3; chunk++) {
      assertArrayEquals(part(random(2 * CHUNK + 5), chunk), checked(lost, chunk));
    }
    assertArrayEquals(random(70), checked(replaced, 0));
  }

  /** The disk may have kept the end of a file that was not flushed, and not what is before. */
  @Test
  void unfinishedBlobsAreDeletedAfterCrash() throws IOException {
    int length = 2 * CHUNK + 5;
    var torn = write(newId(), random(length), WriteMode.CACHED);
    try (var file = FileChannel.open(file(torn), StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(4096), CHUNK - 2000);
    }
    Files.move(file(torn), folder.resolve("blobs/new/torn"));
    var open = files.create(newId(), WriteMode.CACHED);
    open.append(random(CHUNK), CHUNK);
    open();
    assertEquals(Map.of(), listed());
    try (var left = Files.list(folder.resolve("blobs/new"))) {
      assertEquals(0, left.count());
    }
  }

  @Test
  void changedBytesAreDetected() throws IOException {
    int length = 2 * CHUNK + 100;
    for (long at : new long[] {0, CHUNK + 5, 2 * CHUNK + 99}) {
      var blob = write(newId(), random(length), WriteMode.CACHED);
      flip(file(blob), at);
      int damaged = (int) (at / CHUNK);
      for (int chunk = 0; chunk < 3; chunk++) {
        if (chunk == damaged) {
          assertDamaged(blob, chunk);
        } else {
          assertArrayEquals(part(random(length), chunk), checked(blob, chunk));
        }
      }
    }
    var blob = write(newId(), random(length), WriteMode.CACHED);
    for (int fromEnd = 1; fromEnd <= 44; fromEnd++) {
      flip(file(blob), Files.size(file(blob)) - fromEnd);
      assertDamaged(blob, 0);
      assertEquals(0, files.held(blob));
      flip(file(blob), Files.size(file(blob)) - fromEnd);
    }
    assertEquals(3, files.held(blob));
  }

  /** No crash leaves such files, but a repair of the file system may. */
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 31, 36, 37, 100, CHUNK, CHUNK + 50, 3 * CHUNK})
  void truncatedFileIsDamaged(long length) throws IOException {
    var blob = write(newId(), random(3 * CHUNK), WriteMode.CACHED);
    try (var file = FileChannel.open(file(blob), StandardOpenOption.WRITE)) {
      file.truncate(length);
    }
    assertEquals(0, files.held(blob));
    assertDamaged(blob, 0);
    files.read(blob, 0, byte[]::new);
  }

  @Test
  void fileOfAnotherBlobIsDamaged() throws IOException {
    var blob = write(newId(), random(50), WriteMode.CACHED);
    var other = write(newId(), random(50), WriteMode.CACHED);
    Files.move(file(other), file(blob), StandardCopyOption.REPLACE_EXISTING);
    assertEquals(0, files.held(blob));
    assertDamaged(blob, 0);
  }

  @Test
  void foreignFilesAreIgnored() throws IOException {
    var blob = write(newId(), random(50), WriteMode.CACHED);
    Files.createFile(file(blob).resolveSibling("notes.blob"));
    Files.createFile(file(blob).resolveSibling("notes"));
    Files.createFile(folder.resolve("blobs/notes"));
    open();
    assertEquals(Map.of(blob, 1), listed());
  }

  private void assertDamaged(BlobId blob, int chunk) {
    for (var mode : WriteMode.values()) {
      var damaged =
          assertThrows(ChunkStoreException.class, () -> files.readChecked(blob, chunk, mode));
      assertEquals(Kind.DAMAGED, damaged.kind());
    }
  }

  /** The chunk, which the page cache and the disk itself must agree on. */
  private byte @Nullable [] checked(BlobId blob, int chunk) throws IOException {
    var direct = files.readChecked(blob, chunk, WriteMode.DIRECT);
    assertArrayEquals(direct, files.readChecked(blob, chunk, WriteMode.CACHED));
    return direct;
  }

  /** The blobs, with their numbers of chunks by the lengths of their files. */
  private Map<BlobId, Integer> listed() throws IOException {
    var blobs = new ArrayList<BlobId>();
    for (int number = 0; number < BlobFiles.FOLDER_COUNT; number++) {
      files.list(number, blobs::add);
    }
    var found = new HashMap<BlobId, Integer>();
    for (var blob : blobs) {
      found.put(blob, BlobFooter.Form.COPY.chunksIn(Files.size(file(blob))));
    }
    return found;
  }

  private Path file(BlobId blob) throws IOException {
    try (var all = LiveFolder.walk(folder.resolve("blobs"))) {
      return all.filter(file -> file.getFileName().toString().startsWith(blob.hex()))
          .findFirst()
          .orElseThrow();
    }
  }

  private static void flip(Path file, long at) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      var one = ByteBuffer.allocate(1);
      channel.read(one, at);
      channel.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 4)}), at);
    }
  }

  private BlobId write(BlobId blob, byte[] bytes, WriteMode mode) throws IOException {
    try (var file = files.create(blob, mode)) {
      for (int chunk = 0; chunk * (long) CHUNK < bytes.length; chunk++) {
        var part = part(bytes, chunk);
        file.append(Arrays.copyOf(part, CHUNK), part.length);
      }
      files.name(file.complete(Optional.empty()), blob);
    }
    return blob;
  }

  private static BlobId newId() {
    return BlobId.create(Lane.FILE, Clock.systemUTC(), new SecureRandom());
  }

  private static byte[] part(byte[] bytes, int chunk) {
    return Arrays.copyOfRange(bytes, chunk * CHUNK, Math.min(bytes.length, (chunk + 1) * CHUNK));
  }

  private static byte[] random(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }
}
