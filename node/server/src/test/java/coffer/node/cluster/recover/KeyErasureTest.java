package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyErasureTest {
  private static final Set<String> FILES =
      Set.of(
          "identity",
          "on-host",
          "root-key",
          "root-key.copy",
          "root-key.sealed",
          "root-key.wrapped.copy",
          "root-key.check",
          "root-key.mine",
          "root-credentials",
          "root-credentials.wrapped",
          "root-credentials.copy");

  @TempDir Path folder;

  private Set<String> leftAfter(String notice) throws IOException {
    for (var name : FILES) {
      Files.writeString(folder.resolve(name), name);
    }
    new KeyErasure(
            folder,
            new RootKeySource.KeyFile(folder.resolve("root-key.mine")),
            "ab12",
            () -> Files.delete(folder.resolve("on-host")))
        .runIfKeyIsAmong(RemovalNotices.rootKeysIn(notice));
    return Folders.list(folder).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .collect(Collectors.toSet());
  }

  @Test
  void secretsGoIfAMemberHasTheKeyButNotTheFileOfTheOperator() throws IOException {
    assertEquals(
        Set.of("identity", "root-key.check", "root-key.mine"), leftAfter("removed cd34 ab12"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"removed", "removed cd34", "removed ab1", ""})
  void keyThatMayBeTheOnlyCopyStays(String notice) throws IOException {
    assertEquals(FILES, leftAfter(notice));
  }
}
