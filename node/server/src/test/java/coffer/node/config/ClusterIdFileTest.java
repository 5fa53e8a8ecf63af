package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterIdFileTest {
  @TempDir Path folder;

  @Test
  void firstStartIsFreeAndLaterOnesExpectItsStore() {
    assertEquals(Optional.empty(), settings("data").store());
    var id = start("data");
    assertEquals(Optional.of(id), settings("empty").store());
  }

  /** A packaged node has made a store of its own by the time it is told to join a cluster. */
  @Test
  void givenIdTakesPrecedenceAndIsRemembered() {
    start("own");
    var id = ClusterId.generate();
    assertEquals(Optional.of(id), settings("joined", "--cluster-id", id).store());
    DataFolder.open(folder.resolve("joined"), "zone1-az1", Optional.of(id)).close();
    start("joined");
    var replacement = settings("empty", "--cluster-host", "a", "--join", "b:7350");
    assertEquals(id, replacement.cluster().orElseThrow().join().orElseThrow().clusterId());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\0\0\0", "0f3c5a1e"})
  void damagedFileIsNoFirstStart(String content) throws IOException {
    Files.writeString(file(), content);
    assertThrows(StartException.class, () -> settings("data"));
  }

  @Test
  void fileInTheDataFolderIsRefused() {
    assertThrows(StartException.class, () -> settings("."));
  }

  @Test
  void onlyTheRefusalOfAnotherFolderNamesTheFile() {
    start("data");
    var refusal = new StartException("refused");
    var kept = new ClusterIdFile(file());
    assertSame(refusal, kept.explained(refusal, settings("data")));
    var explained = String.valueOf(kept.explained(refusal, settings("empty")).getMessage());
    assertTrue(
        explained.startsWith("refused. ") && explained.contains(file().toString()), explained);
  }

  private String start(String data) {
    try (var opened = DataFolder.open(folder.resolve(data), "zone1-az1")) {
      new ClusterIdFile(file()).remember(opened.path());
      return opened.clusterId();
    }
  }

  private Path file() {
    return folder.resolve("cluster-id");
  }

  private NodeConfiguration settings(String data, String... more) {
    var words =
        Stream.of(
            "--data", folder.resolve(data).toString(), "--cluster-id-file", file().toString());
    return NodeConfiguration.of(
        NodeOptions.parse(Stream.concat(words, Stream.of(more)).toArray(String[]::new)), Map.of());
  }
}
