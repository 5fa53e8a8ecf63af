package coffer.audit;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The change of a closed audit log's key. Records keep their codes. The head gets one under the new
 * key, and names the code of the last record, so that the old key alone can change none unnoticed.
 */
public final class AuditRekey {
  private AuditRekey() {}

  /**
   * Changes the key; may be repeated. A head that is missing or was changed stays so. Blocks.
   *
   * @param log the current file
   */
  public static void run(Path log, byte[] from, byte[] to) throws IOException {
    var file = log.resolveSibling(AuditHead.FILE);
    var stored = AuditHead.read(file, new AuditChain(from));
    if (stored.isEmpty()) {
      return;
    }
    // A process that was killed may have written records that its head does not know.
    var head =
        AuditFiles.last(log)
            .filter(newest -> newest.sequence() > stored.get().last().sequence())
            .map(newest -> new AuditHead(stored.get().before(), newest))
            .orElse(stored.get());
    try (var out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      head.write(out, new AuditChain(to));
      out.force(true);
    }
  }
}
