package coffer.node.backup.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.storage.disk.ChunkLayout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blobs written to packs and read again. */
final class PacksTest {
  private static final String SHORT = "01".repeat(16);
  private static final String LONG = "02".repeat(16);
  private static final String LAST = "03".repeat(16);

  @TempDir private Path folder = Path.of("");
  private final Random random = new Random(1);

  @Test
  void blobsOfAnyLengthAreRead() throws Exception {
    var blobs =
        Map.of(
            SHORT, bytes(100),
            // More than a pack.
            LONG, bytes(40 * ChunkLayout.CHUNK_BYTES + 7),
            LAST, bytes(ChunkLayout.CHUNK_BYTES));
    write(blobs);
    assertEquals(blobs.keySet(), read().keySet());
    read().forEach((blob, content) -> assertArrayEquals(blobs.get(blob), content));
  }

  @Test
  void damagedPackIsDetected() throws Exception {
    write(Map.of(SHORT, bytes(100)));
    try (var packs = Files.list(folder.resolve("packs"))) {
      var pack = packs.findFirst().orElseThrow();
      var content = Files.readAllBytes(pack);
      content[50] ^= 1;
      Files.write(pack, content);
    }
    assertThrows(IOException.class, this::read);
  }

  /** Its first chunks were copied, and then it was gone: the next backup copies it again. */
  @Test
  void truncatedBlobIsNotListed() throws Exception {
    var place = new FolderPlace(folder);
    try (var writer = new PackWriter(place, (file, bytes) -> {})) {
      var chunk = bytes(ChunkLayout.CHUNK_BYTES);
      writer.add(LONG, 2L * chunk.length, 0, chunk, 0, chunk.length);
      writer.add(SHORT, 5, 0, chunk, 0, 5);
      writer.finish();
    }
    assertEquals(Set.of(SHORT), read().keySet());
  }

  @Test
  void bytesCountBeforeTheirPackIsFull() throws Exception {
    try (var writer = new PackWriter(new FolderPlace(folder), (file, bytes) -> {})) {
      writer.add(SHORT, 5, 0, bytes(5), 0, 5);
      assertEquals(5, writer.bytes());
      writer.finish();
      assertEquals(5, writer.bytes());
    }
  }

  @Test
  void idsAreASortedSet() throws Exception {
    try (var scratch = Scratch.in(folder)) {
      var ids = new BlobIds(scratch);
      for (var id : List.of(LAST, SHORT, LONG)) {
        assertTrue(ids.add(id));
        assertFalse(ids.add(id));
      }
      var some = new BlobIds(scratch);
      some.add(LONG);

      var rest = new ArrayList<String>();
      ids.without(some).forEach((id, storedBytes) -> rest.add(id));
      assertEquals(List.of(SHORT, LAST), rest);
      assertEquals(3, ids.size());
    }
  }

  /** A kill loses what is not listed, and the heap holds it. */
  @Test
  void tinyBlobsAreListedBeforeTheEnd() throws Exception {
    var place = new FolderPlace(folder);
    try (var writer = new PackWriter(place, (file, bytes) -> {})) {
      for (int number = 1; number <= 2 * PackDirectory.Writer.PIECES; number++) {
        writer.add("0".repeat(24) + HexFormat.of().toHexDigits(number), 1, 0, new byte[1], 0, 1);
      }
    }

    assertEquals(1, place.list("directories").size());
  }

  private byte[] bytes(int length) {
    var bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private void write(Map<String, byte[]> blobs) throws IOException {
    try (var writer = new PackWriter(new FolderPlace(folder), (file, bytes) -> {})) {
      for (var blob : blobs.entrySet()) {
        var content = blob.getValue();
        int number = 0;
        for (int at = 0; at < content.length; number++) {
          int length = Math.min(ChunkLayout.CHUNK_BYTES, content.length - at);
          writer.add(blob.getKey(), content.length, number, content, at, length);
          at += length;
        }
      }
      writer.finish();
    }
  }

  private Map<String, byte[]> read() throws IOException {
    var found = new HashMap<String, ByteArrayOutputStream>();
    try (var scratch = Scratch.in(folder)) {
      var files = new PlaceFiles(new FolderPlace(folder), scratch);
      var reader = new PackReader(files, sentence -> {});
      PackDirectory.forEachBlob(
          files,
          sentence -> {},
          blob -> {
            var content = found.computeIfAbsent(blob.id(), id -> new ByteArrayOutputStream());
            for (var part : blob.parts()) {
              if (!reader.read(part, (number, bytes, length) -> content.write(bytes, 0, length))) {
                throw new IOException("damaged");
              }
            }
          });
    }

    var blobs = new HashMap<String, byte[]>();
    found.forEach((blob, content) -> blobs.put(blob, content.toByteArray()));
    return blobs;
  }
}
