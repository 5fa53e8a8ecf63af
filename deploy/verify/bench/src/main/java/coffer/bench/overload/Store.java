package coffer.bench.overload;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A product that is measured: how it is started, and what it tells about itself. */
public sealed interface Store permits Coffer, Minio {
  /**
   * Parses the option {@code --vs}: {@code minio} and folders of checkouts, with commas between.
   */
  static List<Store> list(String text) {
    var stores = new ArrayList<Store>();
    for (var word : text.split(",", -1)) {
      var folder = Path.of(word).toAbsolutePath().normalize();
      stores.add(
          word.equals("minio")
              ? new Minio()
              : Coffer.in(folder, "vs-" + folder.getFileName())
                  .orElseThrow(
                      () ->
                          new IllegalArgumentException(
                              "--vs takes minio or a checkout, not " + word)));
    }
    return stores;
  }

  String name();

  /** Starts the processes, and waits until they serve. */
  void start(Cluster cluster) throws IOException, InterruptedException;

  /** Waits until all nodes report that nothing is wrong. */
  void awaitHealthy(Cluster cluster) throws IOException, InterruptedException;

  /** Returns the number of the node that orders writes; any node if there is no such. */
  int leader(Cluster cluster) throws IOException;

  String readyPath();

  String statusPath();

  /** Returns the names of the conditions in a status; empty if the product has none. */
  Optional<Set<String>> conditions(String status) throws IOException;

  /** Returns a reader of what the nodes record in their files from now on. */
  Records records(Cluster cluster) throws IOException;

  /** What the nodes have recorded since some moment. */
  @FunctionalInterface
  interface Records {
    Map<Figure, Double> read() throws IOException;
  }
}
