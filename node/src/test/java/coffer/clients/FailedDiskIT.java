package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.log.file.LogWatermark;
import coffer.node.runtime.mark.Watermark;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a disk whose file system has failed can be unmounted while the process runs on. */
@Tag("slow")
final class FailedDiskIT {
  @Test
  void watermarksLetGoOfTheDiskAlthoughTheirLastSyncFails() throws Throwable {
    try (var disk = LoopDisk.make(16 << 20)) {
      var ofChunks = Watermark.open(disk.folder().resolve("watermark"));
      var ofLog = LogWatermark.open(disk.folder().resolve("log.mark"));
      disk.cutPower();
      assertThrows(IOException.class, ofChunks::close);
      assertThrows(IOException.class, ofLog::close);
      // This fails while any file of the disk is open.
      disk.remount();
    }
  }
}
