package coffer.clients;

import coffer.node.runtime.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A store with several drives keeps its key and all else without any set of drives that it
 * tolerates, or without a host folder.
 */
@StartsCluster
final class LostDrivesIT {
  @TempDir private Path folder = Path.of("");
  private final KnownContent content = new KnownContent();

  static List<StoreShape> shapes() {
    return StoreShape.allOr(StoreShape.TWO_DRIVES, StoreShape.SIX_DRIVES).stream()
        .filter(shape -> shape.drives() > 1)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void everythingIsRead(StoreShape shape) throws Exception {
    var machine = Files.createDirectory(folder.resolve("machine"));
    var drives =
        IntStream.range(0, shape.drives())
            .mapToObj(drive -> machine.resolve("drive" + drive))
            .toList();
    try (var store = new ShapedStore(shape, drives, machine)) {
      if (shape.isUpgraded()) {
        store.copyEarlierRelease(folder.resolve("saved"));
      }
      store.create();
      content.putInto(store);
      store.awaitHealth();
      store.stop();
      StoredData.run("cp", "-a", machine.toString(), folder.resolve("intact").toString());

      for (var lost : DriveSets.of(shape.drives(), shape.toleratedDrives())) {
        for (int drive : lost) {
          Folders.delete(drives.get(drive));
          Files.createDirectory(drives.get(drive));
        }
        store.start(
            store.allNodes().stream()
                .filter(node -> shape.nodes == 1 || !lost.contains(node))
                .toList());
        content.assertHeldBy(store.server());
        store.stop();
        Folders.delete(machine);
        StoredData.run("cp", "-a", folder.resolve("intact").toString(), machine.toString());
      }

      Folders.delete(store.host(0));
      if (shape.nodes == 1) {
        store.start(0);
      } else {
        store.start(store.allNodes().subList(1, shape.nodes));
        store.start(0, store.tokenOption(1));
      }
      content.assertHeldBy(store.server());
      content.assertRootIs(store.credentials());
    }
  }
}
