package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.kms.rootkey.RootKeys;
import coffer.node.cluster.rotation.KeyReplacement;
import coffer.node.cluster.rotation.KeyStatus;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.folder.host.HostSecrets;
import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A data folder with a generated root key, and the commands of a rotation within this process. */
record RotatedFolder(Path data) {
  private static final Pattern SECRET =
      Pattern.compile("\"(?:sealed|identityKey)\":\"([A-Za-z0-9+/=]+)\"");

  NodeConfiguration settings() {
    return NodeConfiguration.of(NodeOptions.ofFolder(data.toString(), null), Map.of());
  }

  Path keyFile() {
    return data.resolve(RootKeys.GENERATED_FILE);
  }

  String fingerprint() {
    try (var key = RootKeys.open(settings().rootKey(), data)) {
      return key.fingerprint();
    }
  }

  void rotate(Optional<Path> newKey, Consumer<String> progress) {
    new KeyReplacement(
            settings(),
            locked -> new HostSecrets(settings(), locked),
            newKey,
            Optional.empty(),
            Clock.systemUTC(),
            progress)
        .run();
  }

  void rotate(Optional<Path> newKey) {
    rotate(newKey, sentence -> {});
  }

  String status() {
    return String.join("\n", KeyStatus.of(settings()));
  }

  /** The wrapped secrets in any file but those of objects, as a thief would look for them. */
  Set<String> secrets() throws IOException {
    var found = new HashSet<String>();
    var decrypted = new DecryptedFiles(data);
    try (var files = LiveFolder.walk(data)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(data.resolve("chunks"))) {
          var content = decrypted.text(file);
          SECRET.matcher(content).results().forEach(secret -> found.add(secret.group(1)));
        }
      }
    }
    return found;
  }

  void assertNoneLeft(Set<String> old) throws IOException {
    assertFalse(old.isEmpty());
    var left = secrets();
    assertFalse(left.isEmpty());
    left.retainAll(old);
    assertEquals(Set.of(), left);
  }
}
