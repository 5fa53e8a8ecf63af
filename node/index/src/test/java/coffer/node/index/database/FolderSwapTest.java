package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.log.LogPosition;
import coffer.node.index.log.TestCluster;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderSwapTest {
  private static final byte[] KEY = RowKeys.kind(RowKeys.TOKEN);

  private interface FileStep {
    void run() throws IOException;
  }

  private static Path database(Path folder, int index) {
    try (var rows = new IndexRows(folder)) {
      write(rows, index);
    }
    return folder;
  }

  private static void write(IndexRows rows, int index) {
    var changes = new RowChanges();
    changes.put(KEY, new byte[] {(byte) index});
    rows.apply(new LogPosition(1, index), changes.encode());
  }

  private static void assertAt(int index, IndexRows rows) {
    assertEquals(index, rows.durable().index());
    assertEquals(index, rows.read(view -> view.get(KEY)).orElseThrow()[0]);
  }

  /** What {@link FolderSwap#finish} does to the files, one by one. */
  private static List<FileStep> steps(Path live) throws IOException {
    var decided = live.resolve("replacement");
    var steps = new ArrayList<FileStep>();
    Folders.list(live).stream()
        .filter(file -> Files.isRegularFile(file) && !file.endsWith("CURRENT"))
        .forEach(file -> steps.add(() -> Files.delete(file)));
    var others = Folders.list(decided).stream().filter(file -> !file.endsWith("CURRENT")).toList();
    others.forEach(file -> steps.add(() -> Folders.link(live.resolve(file.getFileName()), file)));
    steps.add(
        () ->
            Files.move(
                decided.resolve("CURRENT"),
                live.resolve("CURRENT"),
                StandardCopyOption.ATOMIC_MOVE));
    others.forEach(file -> steps.add(() -> Files.delete(file)));
    return steps;
  }

  @Test
  void crashAfterAnyStepLeavesTheNewRows(@TempDir Path folder) throws IOException {
    int count = 1;
    for (int done = 0; done <= count; done++) {
      var live = database(folder.resolve("live" + done), 1);
      FolderSwap.decide(live, database(folder.resolve("staged" + done), 2));
      var steps = steps(live);
      count = steps.size();
      for (var step : steps.subList(0, done)) {
        step.run();
      }
      try (var rows = new IndexRows(live)) {
        assertAt(2, rows);
      }
      assertFalse(Files.exists(live.resolve("replacement")));
    }
  }

  @Test
  void frozenRowsTakeEntriesOnlyOnceTheyAreReplaced(@TempDir Path folder) throws Exception {
    try (var rows = new IndexRows(database(folder.resolve("live"), 1))) {
      rows.health().onDamage(damage -> true);
      rows.health().found(new CorruptRowException("a test"));
      rows.health().freeze();
      var log = Thread.ofPlatform().start(() -> write(rows, 3));
      TestCluster.await("the entry's wait", () -> log.getState() == Thread.State.WAITING);
      rows.adopt(database(folder.resolve("staged"), 2), new LogPosition(1, 2));
      log.join();
      rows.persist();
      assertAt(3, rows);
    }
  }

  @Test
  void swapThatFailsHalfWayAsksForTheRestartThatCompletesIt(@TempDir Path folder)
      throws IOException {
    var live = database(folder.resolve("live"), 1);
    var staged = database(folder.resolve("staged"), 2);
    Files.createFile(staged.resolve("blocked"));
    var inTheWay = Files.createDirectory(live.resolve("blocked"));
    var restarts = new AtomicInteger();
    try (var rows = new IndexRows(live)) {
      rows.health().onLeftClosed(restarts::incrementAndGet);
      assertThrows(IOException.class, () -> rows.adopt(staged, new LogPosition(1, 2)));
    }
    assertEquals(1, restarts.get());

    Files.delete(inTheWay);
    try (var rows = new IndexRows(live)) {
      assertAt(2, rows);
    }
  }

  @Test
  void olderRowsAreNotAdopted(@TempDir Path folder) {
    var staged = database(folder.resolve("staged"), 1);
    try (var rows = new IndexRows(database(folder.resolve("live"), 2))) {
      assertThrows(IOException.class, () -> rows.adopt(staged, new LogPosition(1, 1)));
      assertAt(2, rows);
    }
  }
}
