package coffer.node.cluster.recover;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The erasure of the root key and the root credentials in the data folder and the host folder of a
 * removed node.
 *
 * <p>A notice of removal can be wrong: it may come from nodes that were put back to a snapshot. So
 * the files go only if the member that sent the notice has this very root key.
 *
 * @param fingerprint of the root key with which this node runs
 * @param onHost erases them in the host folder
 */
@NullMarked
public record KeyErasure(
    Path folder, RootKeySource source, String fingerprint, VitalFile.Change onHost) {
  private static final Logger LOG = LoggerFactory.getLogger(KeyErasure.class);

  /**
   * Blocks, and only logs a failure, since the node must stop in any case.
   *
   * @param heldByMember the fingerprints in the notice
   */
  void runIfKeyIsAmong(Collection<String> heldByMember) {
    if (!heldByMember.contains(fingerprint)) {
      LOG.warn(
          "this removed node keeps root key {} in {}, since no member has confirmed that it has it",
          fingerprint,
          folder);
      return;
    }
    try {
      onHost.run();
    } catch (IOException | StartException failed) {
      LOG.error("cannot erase the keys in the host folder: {}", Reason.of(failed));
    }
    try {
      for (var file : Folders.list(folder)) {
        if (isSecret(file)) {
          erase(file);
        }
      }
    } catch (IOException failed) {
      LOG.error("cannot erase the keys in {}: {}", folder, Reason.of(failed));
    }
  }

  private static void erase(Path file) {
    try {
      PrivateFile.erase(file);
      LOG.warn("this node was removed from its cluster, and has erased {}", file);
    } catch (IOException failed) {
      LOG.error("cannot erase {}: {}", file, Reason.of(failed));
    }
  }

  /** The check file stays: it opens nothing, and keeps a start from generating another key. */
  private boolean isSecret(Path file) throws IOException {
    var name = String.valueOf(file.getFileName());
    return (name.startsWith(RootKeys.GENERATED_FILE) || name.startsWith("root-credentials"))
        && !name.startsWith(RootKeys.CHECK_FILE)
        && (Files.isRegularFile(file) || Files.isSymbolicLink(file))
        && !(source instanceof RootKeySource.KeyFile(var own)
            && Files.exists(own)
            && Files.exists(file)
            && Files.isSameFile(own, file));
  }
}
