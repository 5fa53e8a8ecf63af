package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with the mounts that container engines make. ID stands for 64 hexadecimal digits. */
final class ContainerVolumesTest {
  private static final String ROOT = "1 0 0:50 / / rw master:1 - overlay overlay rw";
  private static final String DATA =
      "2 1 8:1 /var/lib/docker/volumes/coffer/_data /data rw master:2 - ext4 /dev/sda1 rw";

  private static String mount(String device, String root, String point, String type) {
    return "3 1 %s %s %s rw - %s source rw"
        .formatted(device, root.replace("ID", "5e".repeat(32)), point, type);
  }

  private static void check(String host, String... table) {
    new ContainerVolumes(MountTable.parse(List.of(table)))
        .requireLasting(Path.of(host), List.of(Path.of("/data/node")), "the root key");
  }

  @ParameterizedTest
  @CsvSource({
    "8:1, /var/lib/docker/volumes/coffer-keys/_data, ext4",
    "8:1, /home/ann/.local/share/containers/storage/volumes/keys/_data, btrfs",
    "8:1, /srv/ID, xfs",
    "8:1, /srv/my\\040keys\\134, ext4",
    "8:16, /, ext4",
    "0:60, /, nfs4"
  })
  void namedVolumesAndFoldersOfTheMachineLast(String device, String root, String type) {
    assertDoesNotThrow(() -> check("/keys", ROOT, DATA, mount(device, root, "/keys", type)));
  }

  @ParameterizedTest
  @CsvSource({
    "8:1, /srv/keys, /keys2, ext4, on no volume",
    "0:70, /, /keys, tmpfs, only in memory",
    "0:70, /, /keys, ramfs, only in memory",
    "8:1, /var/lib/docker/volumes/ID/_data, /keys, ext4, without a name",
    "8:2, /ID/_data, /keys, ext4, without a name",
    "8:1, /var/lib/containerd/io.containerd.grpc.v1.cri/containers/ID/volumes/ID, /keys, xfs,"
        + " without",
    "8:1, /var/lib/kubelet/pods/7/volumes/kubernetes.io~empty-dir/keys, /keys, ext4, emptyDir",
    "8:1, /var/lib/docker/volumes/coffer/_data, /keys, ext4, same volume as /data/node",
    "8:1, /var/lib/docker/volumes/coffer/_data/keys, /keys, ext4, same volume as /data/node"
  })
  void otherPlacesAreRefusedWithTheRightCommand(
      String device, String root, String point, String type, String reason) {
    var table = new String[] {ROOT, DATA, mount(device, root, point, type)};
    var message = assertThrows(StartException.class, () -> check("/keys", table)).getMessage();
    assertTrue(message.contains(reason), message);
    assertTrue(message.contains("docker run -v coffer:/data -v coffer-keys:/keys"), message);
  }

  @ParameterizedTest
  @CsvSource({
    "overlay, ext4, true",
    "fuse.fuse-overlayfs, xfs, true",
    "tmpfs, ext4, true",
    "ramfs, nfs4, true",
    "overlay, overlay, false",
    "overlay, tmpfs, false",
    "ext4, ext4, false",
    "ext4, tmpfs, false"
  })
  void outsideTheImageTheDataMustNotOutliveTheKey(String home, String data, boolean refused) {
    var table = List.of(mount("0:50", "/", "/", home), mount("8:1", "/", "/data", data));
    Executable check =
        () ->
            new ContainerVolumes(MountTable.parse(table))
                .requireOutlasting(Path.of("/root"), Path.of("/data"));
    if (refused) {
      assertThrows(StartException.class, check);
    } else {
      assertDoesNotThrow(check);
    }
  }

  @Test
  void dataOnAVolumeWithoutANameOutlivesOnlyAKeyElsewhere() {
    var volumes =
        new ContainerVolumes(
            MountTable.parse(List.of(ROOT, mount("8:1", "/ID/_data", "/data", "ext4"))));
    var data = Path.of("/data/node");
    assertThrows(StartException.class, () -> volumes.requireOutlasting(Path.of("/root"), data));
    volumes.requireOutlasting(Path.of("/data/home"), data);
  }

  @Test
  void onlyTheUppermostMountCounts() {
    var disk = mount("8:16", "/", "/my\\040keys", "ext4");
    var memory = mount("0:70", "/", "/my\\040keys", "tmpfs");
    check("/my keys/a", DATA, memory, disk);
    assertThrows(StartException.class, () -> check("/my keys/a", DATA, disk, memory));
    assertThrows(StartException.class, () -> check("/data/host", ROOT, DATA));
    assertThrows(StartException.class, () -> check("/keys", DATA));
  }

  /** The kernel lists a mount that was moved, as the root of a container is, by its age. */
  @Test
  void rootMayComeLast() {
    assertDoesNotThrow(() -> check("/keys", mount("8:16", "/", "/keys", "ext4"), DATA, ROOT));
  }
}
