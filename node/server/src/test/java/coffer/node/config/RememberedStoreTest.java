package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.folder.part.StoreParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class RememberedStoreTest {
  @TempDir Path folder;

  private Path data() {
    return folder.resolve("disk/data");
  }

  private NodeConfiguration configuration(String... more) {
    var words = Stream.of("--data=" + data(), "--host-folder=" + folder.resolve("host"));
    return NodeConfiguration.of(
        NodeOptions.parse(Stream.concat(words, Stream.of(more)).toArray(String[]::new)), Map.of());
  }

  /** The mount is its point within the temporary folder, and its kind. */
  private RememberedStore on(String mount, String... options) {
    var words = mount.split(" ", -1);
    var point = HostFolder.resolved(folder.resolve(words[0]));
    return new RememberedStore(configuration(options), _ -> new Mount(point, words[1]));
  }

  private String create() {
    try (var opened = DataFolder.open(data(), "zone1-az1")) {
      return opened.clusterId();
    }
  }

  private Optional<String> expected(RememberedStore remembered) {
    return remembered.configuration().store();
  }

  @ParameterizedTest
  @CsvSource({
    // before, now, whether a new store is refused, whether a join and a restore are too
    "disk ext4, disk ext4, false, false",
    "disk ext4, . ext4, true, true",
    "disk/data ext4, . ext4, true, true",
    "disk/data ext4, disk/data ext4, true, false",
    "disk ext4, disk xfs, true, false",
    ". ext4, disk ext4, true, false"
  })
  void emptyFolderIsNewOnlyIfItWasDeleted(String before, String now, boolean binds, boolean gone) {
    assertEquals(Optional.empty(), expected(on(before)));
    var id = create();
    on(before).remember();
    DataFolder.delete(data());

    assertEquals(Optional.of(id).filter(_ -> binds), expected(on(now)));
    assertEquals(
        Optional.of(id).filter(_ -> gone),
        expected(on(now, "--cluster-id-file=" + folder.resolve("id"))));
    var joining = on(now, "--cluster-host=a", "--join=b:7350", "--cluster-id=" + id);
    if (gone) {
      assertThrows(StartException.class, joining::configuration);
    } else {
      assertEquals(Optional.of(id), expected(joining));
    }
  }

  @Test
  void anotherStoreMayMoveInUnlessItShowsBeneathAMissingDisk() {
    var first = create();
    on("disk ext4").remember();
    DataFolder.delete(data());
    assertNotEquals(first, create());

    assertEquals(Optional.empty(), expected(on("disk xfs")));
    assertEquals(Optional.of(first), expected(on(". ext4")));
  }

  @Test
  void refusalNamesTheFileWhoseDeletionEndsIt() throws IOException {
    create();
    on("disk ext4").remember();
    DataFolder.delete(data());
    var unmounted = on(". ext4");
    // As after a start from a mirror.
    unmounted.remember();

    var store = expected(unmounted);
    Supplier<Path> start =
        () -> {
          StoreParts.requireStoreOrNew(data(), store);
          return data();
        };
    var refusal = assertThrows(StartException.class, () -> unmounted.open(start, home -> home));
    var said = String.valueOf(refusal.getMessage());
    assertTrue(said.contains("delete that file"), said);
    Files.delete(Path.of(said.replaceFirst(".* from (\\S+): .*", "$1")));
    assertEquals(Optional.empty(), expected(on(". ext4")));
  }

  @Test
  void deletedFolderKeepsItsMount() throws IOException {
    create();
    var before = Mount.of(data());
    DataFolder.delete(folder.resolve("disk"));
    assertEquals(before, Mount.of(data()));
  }
}
