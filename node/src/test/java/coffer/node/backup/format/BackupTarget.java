package coffer.node.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import coffer.fuzz.FuzzTarget;
import coffer.node.backup.place.BackupPlace;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SortedMap;

/**
 * A file of a backup, after a byte that chooses its kind. It gets the right digest, as it can from
 * anyone who may write to the place.
 */
public final class BackupTarget implements FuzzTarget {
  private static final List<FuzzTarget> FILES =
      List.of(BackupTarget::manifest, BackupTarget::directory, BackupTarget::list);

  @Override
  public boolean accepts(byte[] input) throws Exception {
    try {
      return FuzzTarget.chosen(FILES, input).accepts(FuzzTarget.rest(input));
    } catch (IOException damaged) {
      return false;
    }
  }

  /** Asks what the commands ask of every manifest, before any seal is verified. */
  private static boolean manifest(byte[] line) throws IOException {
    var json = new String(line, UTF_8);
    var file = json + "\n" + Manifest.sha256(json.getBytes(UTF_8)) + " seal\n";
    var manifest = Manifest.of(new OneFile(file.getBytes(UTF_8)), "id");
    assertNotNull(manifest.time());
    assertNotNull(manifest.fingerprint());
    assertNotNull(SavedKeys.Entry.of(manifest));
    assertEquals(
        manifest.missing().isEmpty() && !manifest.hasDamagedIndex(), manifest.wasComplete());
    for (var stored : manifest.files()) {
      assertNotNull(stored.stored());
      assertNotNull(stored.source());
    }
    return true;
  }

  private static boolean directory(byte[] file) throws IOException {
    return PackDirectory.decode(
        new ByteArrayInputStream(file), PackedBlob.assembled(blob -> assertNotNull(blob.id())));
  }

  private static boolean list(byte[] file) throws IOException {
    BlobList.read(new ByteArrayInputStream(file), (id, _) -> assertNotNull(id));
    return true;
  }

  private record OneFile(byte[] content) implements BackupPlace {
    @Override
    public InputStream read(String name) {
      return new ByteArrayInputStream(content);
    }

    @Override
    public void write(String name, Content written) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SortedMap<String, Long> list(String folder) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void delete(String name) {
      throw new UnsupportedOperationException();
    }
  }
}
