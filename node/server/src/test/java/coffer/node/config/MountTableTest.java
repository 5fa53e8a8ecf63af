package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MountTableTest {
  @ParameterizedTest
  @CsvSource({
    // the device, root and point of two mounts, and the point that counts for /mnt/disk/data
    "8:1 /@/srv/a /mnt/disk, 8:2 / /boot, /mnt/disk",
    "8:1 /@/srv/a /mnt/disk/data, 8:2 / /boot, /mnt/disk/data",
    "8:1 /@/srv/a /mnt/disk, 8:1 /@/srv/a/data /mnt/disk/data, /mnt/disk",
    "8:1 /@/srv/a /mnt/disk, 8:1 /@/srv/a /mnt/disk, /mnt/disk",
    "8:1 /@/mnt /mnt, 8:1 /@/mnt/disk/data /mnt/disk/data,",
    "8:2 / /mnt/disk, 8:2 /data /mnt/disk/data,",
    "8:1 /@/srv/a /mnt/disk2, 8:2 / /boot,"
  })
  void bindMountCountsUnlessItShowsTheFolderThatItHides(String first, String second, Path point) {
    var table =
        Stream.of("8:1 /@ /", first, second).map("3 1 %s rw - btrfs source rw"::formatted).toList();
    assertEquals(
        Optional.ofNullable(point), MountTable.parse(table).boundAt(Path.of("/mnt/disk/data")));
  }
}
