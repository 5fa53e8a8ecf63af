package coffer.node.config;

import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A data folder that has yet to join its cluster. Until then its id follows its drives. */
public final class JoiningFolder {
  private JoiningFolder() {}

  /**
   * Creates the folder if need be. One that has ever joined or served stays as it is.
   *
   * @param predecessor the id of the node whose drives it has now, if any
   */
  public static void identify(
      Path data, String zone, String cluster, Supplier<Optional<String>> predecessor) {
    try (var folder = DataFolder.open(data, zone, Optional.of(cluster))) {
      if (folder.place().isEmpty()
          && Stream.of("part", "index/region").map(data::resolve).allMatch(Files::notExists)) {
        FolderIdentity.succeed(data, predecessor.get());
      }
    } catch (IOException failed) {
      throw new StartException("cannot use the data folder " + data + ": " + Reason.of(failed));
    }
  }
}
