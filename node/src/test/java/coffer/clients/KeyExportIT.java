package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.admin.AdminClient;
import coffer.node.backup.Backup;
import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.service.KeyCustody;
import coffer.node.config.HostFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup of a store with a generated key succeeds only once the operator has that key. */
@Tag("slow")
final class KeyExportIT {
  /** The build sets the variable for all other tests. */
  private static final Map<String, String> UNDECLARED = Map.of("COFFER_ROOT_KEY_SAVED", "false");

  @TempDir Path folder;

  private KeyCustody backUp(StartedServer server) throws IOException {
    var place = new FolderPlace(folder.resolve("place"));
    return Backup.run(server::data, place, 1L << 32, false, Clock.systemUTC(), _ -> {})
        .keyCustody();
  }

  private static String export(Path data, Object file) {
    return Coffer.run("root-key", "export", file.toString(), "--data=" + data);
  }

  private static void assertEnds(int code, String words, String output) {
    assertTrue(output.endsWith("exit " + code) && output.contains(words), output);
  }

  @Test
  void backupCountsFromTheExportUntilTheRotation() throws Exception {
    var to = "--to=" + folder.resolve("place");
    var copy = folder.resolve("copy");
    var restored = folder.resolve("restored");
    try (var server = StartedServer.embeddedIn(folder.resolve("data"))) {
      var data = server.data();
      var made = Coffer.launch(UNDECLARED, "backup", to, "--data=" + data);
      assertEnds(1, "coffer root-key export", made);
      assertEnds(1, "coffer root-key export", Coffer.launch(UNDECLARED, "backup", "verify", to));
      assertEquals(null, AdminClient.statusOf(data).lastBackup());

      assertRefusesOtherPlaces(data);
      assertEquals(KeyCustody.ON_MACHINE, backUp(server));
      assertEnds(0, "exported root key", export(data, copy));
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)));
      assertEnds(0, "exported root key", export(data, copy));
      assertEnds(0, Files.readString(copy), export(data, "-"));
      assertEnds(0, "verified", Coffer.launch(UNDECLARED, "backup", "verify", to));
      var absent = folder.resolve("absent").toString();
      var unreadable = Map.of("COFFER_ROOT_PASSPHRASE_FILE", absent);
      assertEnds(1, "would fail", Coffer.launch(unreadable, "backup", "verify", to));
      assertEnds(1, "would fail", Coffer.run("backup", "verify", to, "--config=" + absent));
      assertEquals(KeyCustody.EXPORTED, backUp(server));
      JoinedNodes.await(server, status -> status.lastBackup() != null);

      server.stop();
      assertEnds(0, "root-key export", Coffer.run("root-key", "rotate", "--data=" + data));
      server.startAgainEmbedded();
      assertEquals(KeyCustody.ON_MACHINE, backUp(server));
      server.stop();
      Files.delete(copy);
      assertEnds(0, "exported root key", export(data, copy));
      server.startAgainEmbedded();
      awaitRecord(data);
      assertEquals(KeyCustody.EXPORTED, backUp(server));
      server.stop();
      var audited = Files.readString(data.resolve("audit.log"));
      assertEquals(4, audited.lines().filter(line -> line.contains("RecordRootKeyExport")).count());
      assertFalse(audited.contains(Files.readString(copy).strip()));
    }
    var from = "--from=" + folder.resolve("place");
    assertEnds(
        0,
        "with the keys",
        Coffer.run("restore", from, "--data=" + restored, "--root-key=" + copy, "--keys-only"));
    try (var server = StartedServer.embeddedIn(restored)) {
      awaitRecord(restored);
      assertEquals(KeyCustody.EXPORTED, backUp(server));
      assertEnds(0, "restored backup", Coffer.run("restore", from, "--data=" + restored));
    }
  }

  private void assertRefusesOtherPlaces(Path data) throws IOException {
    var link = Files.createSymbolicLink(folder.resolve("link"), data);
    var drive = Files.createDirectories(folder.resolve("disk/chunks"));
    Files.createFile(drive.resolveSibling("drive"));
    var other = Files.writeString(folder.resolve("other"), "notes");
    var host = HostFolder.usual().path();
    for (var inside : List.of(data, link, drive, folder.resolve("place"), host)) {
      assertEnds(1, "another place", export(data, inside.resolve("key")));
      assertFalse(Files.exists(inside.resolve("key")));
    }
    assertEnds(1, "another place", export(data, data.resolve("root-key")));
    assertEnds(1, "is not this root key", export(data, other));
    assertEquals("notes", Files.readString(other));
    assertEnds(1, "cannot export", export(data, folder.resolve("absent/key")));
  }

  private static void awaitRecord(Path data) throws InterruptedException {
    for (int round = 0; Files.exists(data.resolve("key-exports")); round++) {
      assertTrue(round < 600, "the note was not passed on");
      Thread.sleep(50);
    }
  }
}
