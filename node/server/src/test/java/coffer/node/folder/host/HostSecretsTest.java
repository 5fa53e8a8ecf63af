package coffer.node.folder.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.ExposedSecrets;
import coffer.node.config.HostFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.RootCredentials;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.node.config.WrappedCredentials;
import coffer.node.runtime.Folders;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostSecretsTest {
  @TempDir Path root;
  private Path data;
  private HostFolder host;
  private Map<String, String> variables = Map.of();

  private record Secrets(String fingerprint, Credentials credentials) {}

  private interface Action {
    void run(HostSecrets secrets, RootKey key) throws IOException;
  }

  @BeforeEach
  void name() {
    data = root.resolve("data");
    host = HostFolder.at(root.resolve("host"));
  }

  private HostSecrets secretsOf(DataFolder folder) {
    var settings = NodeConfiguration.of(NodeOptions.parse("--data=" + folder.path()), variables);
    return new HostSecrets(host, settings, folder, false);
  }

  private Secrets start(Path path, Action action) throws IOException {
    try (var folder = DataFolder.open(path, "zone1-az1")) {
      var secrets = secretsOf(folder);
      try (var key = secrets.openKey()) {
        var credentials = secrets.credentials(key).orElseThrow().credentials();
        action.run(secrets, key);
        return new Secrets(key.fingerprint(), credentials);
      }
    }
  }

  private Secrets start(Path path) throws IOException {
    return start(path, (_, _) -> {});
  }

  private Secrets ofEarlierRelease() throws IOException {
    DataFolder.open(data, "zone1-az1").close();
    var credentials = RootCredentials.generate();
    RootCredentials.keep(credentials, data);
    try (var key = RootKeys.open(new GeneratedFile(), data)) {
      VitalFile.protect(data.resolve("root-key"));
      return new Secrets(key.fingerprint(), credentials);
    }
  }

  private Path copyOfData(String name) throws IOException {
    var copy = Files.createDirectory(root.resolve(name));
    for (var file : Folders.list(data)) {
      Files.copy(file, copy.resolve(file.getFileName()), LinkOption.NOFOLLOW_LINKS);
    }
    return copy;
  }

  private static String keyOf(Path folder) throws IOException {
    return Files.readString(folder.resolve("root-key"), ISO_8859_1).substring(1);
  }

  private static List<Path> holders(Path folder, String secret) throws IOException {
    var found = new ArrayList<Path>();
    try (var files = Files.walk(folder)) {
      for (var file : files.toList()) {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            && Files.readString(file, ISO_8859_1).contains(secret)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private void assertOnlyOnHost(Path folder, Secrets secrets) throws IOException {
    assertEquals(Optional.of(secrets.credentials), RootCredentials.saved(folder));
    for (var secret : List.of(keyOf(folder), secrets.credentials.secret())) {
      assertEquals(List.of(), holders(folder, secret));
      var files = holders(host.path(), secret);
      assertEquals(2, files.size(), "the file and its copy");
      for (var file : files) {
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      }
    }
  }

  @Test
  void newSecretsAreOnlyOnTheHost() throws IOException {
    var made = start(data);
    assertOnlyOnHost(data, made);
    assertEquals(made, start(data));
    assertEquals(ExposedSecrets.NONE, ExposedSecrets.in(data));
  }

  @Test
  void secretsOfAnEarlierReleaseMoveAndAreOverwritten() throws IOException {
    var old = ofEarlierRelease();
    var mirror = copyOfData("mirror");
    try (var folder = DataFolder.open(data, "zone1-az1")) {
      secretsOf(folder).findKey();
      secretsOf(folder).requireUsable();
    }
    assertEquals(2, holders(data, keyOf(data)).size(), "a failed upgrade can go back");

    try (var blocks = Files.newInputStream(data.resolve("root-key"))) {
      assertEquals(old, start(data, (secrets, key) -> secrets.clear(mirror, key)));
      assertArrayEquals(new byte[33], blocks.readAllBytes());
    }
    assertOnlyOnHost(data, old);
    assertOnlyOnHost(mirror, old);
    assertEquals(
        new ExposedSecrets(old.fingerprint, old.credentials.accessKeyId()),
        ExposedSecrets.in(data));
  }

  @Test
  void linksAreRepairedAfterAMove() throws IOException {
    var made = start(data);
    var moved = Files.move(data, root.resolve("moved"));
    host = HostFolder.at(Files.move(host.path(), root.resolve("other-host")));
    Files.delete(moved.resolve("root-credentials"));
    assertEquals(made, start(moved));
    assertOnlyOnHost(moved, made);
  }

  @Test
  void anotherHomeDoesNotChangeTheHostFolder() throws IOException {
    var made = start(data);
    host = new HostFolder(Optional.of(root.resolve("other-home")), false);
    assertEquals(made, start(data));
    assertFalse(Files.exists(host.path()));
    host = HostFolder.at(root.resolve("named"));
    assertEquals(made, start(data));
    assertOnlyOnHost(data, made);
  }

  @Test
  void lostHostFolderNeedsOnlyTheKey() throws IOException {
    var made = start(data);
    var file = SecretLinks.target(data.resolve("root-key"));
    var kept = Files.readAllBytes(file);
    for (var place : List.of(file, data.resolve("root-key"))) {
      Folders.delete(host.path());
      var refusal = assertThrows(RootKeyException.class, () -> start(data)).getMessage();
      assertTrue(refusal.contains(file + " is missing"), refusal);

      Files.createDirectories(place.getParent());
      Files.deleteIfExists(place);
      Files.write(place, kept);
      assertEquals(made, start(data));
      assertOnlyOnHost(data, made);
    }
  }

  @Test
  void runningNodeReplacesALostHostFolder() throws IOException {
    var made =
        start(
            data,
            (secrets, key) -> {
              Folders.delete(host.path());
              secrets.replaceLost(key);
            });
    assertOnlyOnHost(data, made);
  }

  @Test
  void eachFileMayBeDamaged() throws IOException {
    var made = start(data);
    var files = new ArrayList<>(List.of(data.resolve(WrappedCredentials.FILE)));
    SecretLinks.NAMES.forEach(name -> files.add(SecretLinks.target(data.resolve(name))));
    for (var file : files) {
      for (var damage : List.of("", "\1" + "overwritten by something else...")) {
        Files.writeString(file, damage);
        assertEquals(made, start(data), file.toString());
        assertOnlyOnHost(data, made);
      }
    }
  }

  private static void rotate(Path folder, HostSecrets secrets, RootKey key) {
    try (var next = RootKeyRotation.generate();
        var switched = RootKeyRotation.switchTo(next, key, new GeneratedFile(), folder)) {
      secrets.save(RootCredentials.generate(), switched);
    }
  }

  @Test
  void rotationOfACopyLeavesItsOriginalAlone() throws IOException {
    var original = start(data);
    var key = keyOf(data);
    var copy = copyOfData("copy");
    start(copy, (secrets, opened) -> rotate(copy, secrets, opened));

    assertEquals(key, keyOf(data));
    assertEquals(Optional.of(original.credentials), RootCredentials.saved(data));
    var rotated = start(copy);
    assertNotEquals(original.fingerprint, rotated.fingerprint);
    assertOnlyOnHost(copy, rotated);
  }

  @Test
  void originalThatWasAwayDuringTheRotationOfItsCopyStillOpens() throws IOException {
    var original = start(data);
    var copy = copyOfData("copy");
    var away = Files.move(data, root.resolve("away"));
    start(copy, (secrets, opened) -> rotate(copy, secrets, opened));
    var rotated = start(copy);
    Files.move(away, data);

    assertEquals(original, start(data));
    assertOnlyOnHost(copy, rotated);
  }

  @Test
  void foreignKeyInTheDataFolderIsNeitherUsedNorLost() throws IOException {
    var made = start(data);
    var other = root.resolve("other");
    RootKeys.open(new GeneratedFile(), other).close();
    Files.delete(data.resolve("root-key"));
    Files.copy(other.resolve("root-key"), data.resolve("root-key"));

    assertEquals(made, start(data));
    assertOnlyOnHost(data, made);
    assertEquals(1, holders(host.path(), keyOf(other)).size());
  }

  @Test
  void keyThatTheOperatorLinksStaysWhereItIs() throws IOException {
    var old = ofEarlierRelease();
    VitalFile.unprotect(data.resolve("root-key"));
    var own = Files.move(data.resolve("root-key"), root.resolve("own"));
    Files.createSymbolicLink(data.resolve("root-key"), own);

    assertEquals(old, start(data));
    assertEquals(List.of(own), holders(root, keyOf(data)));
  }

  private void move(RootKeySource from, RootKeySource to) {
    try (var folder = DataFolder.open(data, "zone1-az1")) {
      secretsOf(folder).moveKey(from, to);
    }
  }

  @Test
  void hostHasTheKeyOnlyWhileItIsTheSource() throws IOException {
    var made = start(data);
    var key = keyOf(data);
    var file = new RootKeySource.KeyFile(root.resolve("file"));
    move(new GeneratedFile(), file);
    assertEquals(List.of(file.file()), holders(root, key));
    move(file, new GeneratedFile());
    assertOnlyOnHost(data, made);
  }

  @Test
  void credentialsUnderAPassphraseOutliveTheHostFolder() throws IOException {
    variables = Map.of("COFFER_ROOT_PASSPHRASE", "a long passphrase that is on no drive");
    var made = start(data);
    assertEquals(List.of(), holders(data, made.credentials.secret()));
    Folders.delete(host.path());
    assertEquals(made, start(data));
    assertEquals(Optional.of(made.credentials), RootCredentials.saved(data));
  }

  @Test
  void erasureIsFinalAndSparesOtherNodes() throws IOException {
    var successor = root.resolve("successor");
    var kept = start(successor);
    start(data);
    var key = keyOf(data);
    var erased =
        start(
            data,
            (secrets, opened) -> {
              secrets.eraseAll(opened);
              secrets.replaceLost(opened);
            });
    assertEquals(List.of(), holders(root, key));
    assertEquals(List.of(), holders(root, erased.credentials.secret()));
    assertOnlyOnHost(successor, kept);
  }

  @Test
  void successorErasesWhatItsPredecessorHasLeftOnceThatIsGone() throws IOException {
    var old = start(data);
    var key = keyOf(data);
    var id = DataFolder.openUnlocked(data).nodeId();
    var successor = root.resolve("successor");
    DataFolder.open(successor, "zone1-az1", Optional.of(DataFolder.clusterIdOf(data))).close();
    for (var name : List.of("root-key", "root-key.check")) {
      Files.copy(data.resolve(name), successor.resolve(name));
    }
    start(successor, (secrets, opened) -> secrets.eraseOf(id, opened));
    assertEquals(old, start(data));

    var away = Files.move(data, root.resolve("away"));
    assertOnlyOnHost(successor, start(successor, (secrets, opened) -> secrets.eraseOf(id, opened)));
    assertEquals(key, keyOf(successor));
    var refusal = assertThrows(StartException.class, () -> start(away)).getMessage();
    assertTrue(refusal.contains("is fenced"), refusal);
  }

  @Test
  void noKeyIsGeneratedWithoutAUsableHostFolder() {
    for (var wrong :
        List.of(HostFolder.at(data.resolve("host")), new HostFolder(Optional.empty(), false))) {
      host = wrong;
      assertThrows(StartException.class, () -> start(data));
      assertFalse(Files.exists(data.resolve("root-key.check")));
    }
  }
}
