package coffer.node.runtime.rocksdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;

/** Checks RocksDB's manifest, because RocksDB can loop for ever on a damaged one. */
public final class ManifestFile {

  private enum State {
    INTACT,
    TORN,
    DAMAGED
  }

  private ManifestFile() {}

  /**
   * Whether the folder of a checkpoint has a manifest whose records are all complete and intact.
   */
  public static boolean isIntact(Path folder) {
    try {
      return state(folder, 1) == State.INTACT;
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Throws unless RocksDB can safely read the manifest of a database. Its last record may be
   * incomplete, as after a crash or during a write.
   *
   * @param bytesMin the length that the manifest is known to have had
   */
  public static void verify(Path folder, long bytesMin) throws RocksDBException {
    try {
      if (state(folder, Math.max(1, bytesMin)) == State.DAMAGED) {
        throw RowFiles.damage("CURRENT or the MANIFEST in " + folder + " is damaged");
      }
    } catch (IOException failed) {
      throw RowFiles.unreadable("CURRENT or the MANIFEST in " + folder, failed);
    }
  }

  private static State state(Path folder, long bytesMin) throws IOException {
    var name = Files.readString(folder.resolve("CURRENT"), StandardCharsets.ISO_8859_1);
    if (!name.matches("MANIFEST-[0-9]+\n") || Files.size(folder.resolve(name.strip())) < bytesMin) {
      return State.DAMAGED;
    }
    var manifest = folder.resolve(name.strip());
    var records = LogFile.check(manifest);
    if (!records.endsCleanly()) {
      return State.DAMAGED;
    }
    return records.intactBytes() == Files.size(manifest) ? State.INTACT : State.TORN;
  }
}
