package coffer.node.config;

import coffer.durable.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of {@code --cluster-id-file}, in which a node remembers its store apart from its data:
 * the id on one line. Once it exists it counts as {@code --cluster-id}, unless that is given too.
 */
public final class ClusterIdFile {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterIdFile.class);
  private static final int BYTES_MAX = 256;

  private final Path file;

  ClusterIdFile(Path file) {
    this.file = file.toAbsolutePath().normalize();
  }

  /**
   * @return empty before the first start
   * @throws StartException if the file is there and has no id, or would be lost with the data
   */
  Optional<String> read(Path data) {
    if (file.startsWith(data.normalize())) {
      throw new StartException(
          "--cluster-id-file %s is in the data folder, and would be missing with it: choose a file on another disk"
              .formatted(file));
    }
    try (var in = Files.newInputStream(file)) {
      var id = ClusterId.parse(new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8));
      if (id.isEmpty()) {
        throw new StartException(
            file
                + " does not hold the id of a store: check that the data is there, and delete this"
                + " file");
      }
      return id;
    } catch (NoSuchFileException firstStart) {
      return Optional.empty();
    } catch (IOException failed) {
      throw new StartException(
          "cannot read the id of the store from " + file + ": check its owner and mode");
    }
  }

  /** Records the store of a data folder that has started. A failure is logged: the node serves. */
  public void remember(Path data) {
    var id = DataFolder.clusterIdOf(data);
    try {
      if (!read(data).equals(Optional.of(id))) {
        DurableFile.replace(file, (id + "\n").getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException failed) {
      LOG.error(
          "cannot write {}, so a start without the data's disk would create a new store: let this"
              + " node's user write to its folder, or give --cluster-id",
          file);
    }
  }

  private static Optional<String> storeOf(Path data) {
    try {
      return Optional.of(DataFolder.clusterIdOf(data));
    } catch (StartException noStore) {
      return Optional.empty();
    }
  }

  /** Adds the way out to the refusal of a data folder that is not the store of this file. */
  public StartException explained(StartException refusal, NodeConfiguration settings) {
    var data = settings.data();
    var remembered = read(data);
    if (remembered.isEmpty()
        || !remembered.equals(settings.store())
        || remembered.equals(storeOf(data))) {
      return refusal;
    }
    return new StartException(
        "%s. The id of the store is from %s: delete that file only if this node is to serve another store, or a new one"
            .formatted(refusal.getMessage(), file));
  }
}
