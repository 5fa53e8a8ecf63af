package coffer.node.folder.mirror;

import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.config.HostFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;

/** The drives of a {@link MirroredStore} in a temporary folder. */
abstract class MirrorsFixture {
  @TempDir Path temporary;

  Path root() {
    return temporary.resolve("drives");
  }

  Path drive(int number) {
    return root().resolve("d" + number);
  }

  Path mirror(int number) {
    return drive(number).resolve("mirror");
  }

  NodeConfiguration settings(int drives) {
    return MirroredStore.settings(root(), drives);
  }

  HostFolder host() {
    return MirroredStore.host(root());
  }

  /** Backs the host folder up, for {@link #putHostBack} to make it a stale one. */
  void saveHost() throws IOException {
    MirroredStore.copy(host().path(), temporary.resolve("saved-host"));
  }

  void putHostBack() throws IOException {
    MirroredStore.copy(temporary.resolve("saved-host"), host().path());
  }

  MirroredStore open(int drives) {
    return new MirroredStore(settings(drives));
  }

  void unmount(int... numbers) throws IOException {
    for (int number : numbers) {
      Files.move(drive(number), temporary.resolve("away" + number));
    }
  }

  void mount(int... numbers) throws IOException {
    for (int number : numbers) {
      Files.move(temporary.resolve("away" + number), drive(number));
    }
  }

  void createWith(int drives, String row) throws IOException {
    try (var store = MirroredStore.create(root(), drives)) {
      store.put(row);
    }
  }

  String refusal(int drives) {
    return String.valueOf(
        assertThrows(StartException.class, () -> Home.choose(settings(drives), Set.of()))
            .getMessage());
  }
}
