package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RememberedMountTest {
  @TempDir Path folder;

  private RememberedMount backupsOn(String point, String kind) {
    var mount = new Mount(HostFolder.resolved(folder.resolve(point)), kind);
    var host = HostFolder.at(folder.resolve("host"));
    return RememberedMount.of(host, folder.resolve("usb/backups"), _ -> mount).orElseThrow();
  }

  @Test
  void backupsMayFillAnyDiskButNotTheMountPointOfAMissingOne() throws IOException {
    backupsOn(".", "ext4").requireForBackup();
    backupsOn("usb", "ext4").remember();
    backupsOn("usb", "ext4").requireForBackup();
    backupsOn("usb", "xfs").requireForBackup();

    var unmounted = backupsOn(".", "ext4");
    var refusal = assertThrows(StartException.class, unmounted::requireForBackup);
    Files.delete(Path.of(String.valueOf(refusal.getMessage()).replaceFirst(".* delete ", "")));
    unmounted.requireForBackup();
  }

  @Test
  void backupsNeedNoHostFolder() throws IOException {
    Files.createFile(folder.resolve("host"));
    assertDoesNotThrow(backupsOn("usb", "ext4")::remember);
    assertDoesNotThrow(backupsOn(".", "ext4")::requireForBackup);
  }
}
