package coffer.bench.store;

import coffer.node.config.DataFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The growth run. It fills a store for each size, scrubs and backs it up, and then times starts and
 * repairs in turns, so that their ratios hold on a busy machine.
 */
public final class StoreGrowth {
  private static final int TURNS = 5;

  private StoreGrowth() {}

  /**
   * Measures at these rising numbers of blobs.
   *
   * @param coffer the command
   * @param parent in which a new folder holds the stores; it stays if the run is aborted
   * @return whether no figure grows more than it may
   */
  public static boolean run(Path coffer, Path parent, List<Long> sizes, PrintStream out)
      throws IOException, InterruptedException {
    var folder = begin(parent);
    var stores = new ArrayList<FilledStore>();
    for (long size : sizes) {
      out.printf("filling, scrubbing and backing up %,d blobs%n", size);
      var store = new FilledStore(coffer, folder.resolve(size + "-blobs").toAbsolutePath(), size);
      store.scrub();
      store.backUp();
      stores.add(store);
    }
    for (int turn = 1; turn <= TURNS; turn++) {
      out.printf("starts and repairs, turn %d of %d%n", turn, TURNS);
      for (var store : stores) {
        store.repair();
        store.restart();
      }
    }
    var table = new GrowthTable("blobs", Figure.OF_BLOBS);
    stores.forEach(store -> table.add(store.blobs(), store.figures()));
    out.print(table.text());
    DataFolder.delete(folder);
    return table.holds();
  }

  /** Creates the folder of a run, whose nodes end with this process. */
  static Path begin(Path parent) throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(StoreGrowth::stopChildren));
    return Files.createTempDirectory(Files.createDirectories(parent), "growth").toAbsolutePath();
  }

  private static void stopChildren() {
    ProcessHandle.current().children().forEach(ProcessHandle::destroy);
  }
}
