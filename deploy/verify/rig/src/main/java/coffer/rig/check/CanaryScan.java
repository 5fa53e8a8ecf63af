package coffer.rig.check;

import coffer.lab.cluster.FolderTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A search for plaintext on the disks: finds a byte sequence in all files of some folders, also
 * across read boundaries. Files that are deleted meanwhile are skipped.
 */
public final class CanaryScan {
  private static final int BLOCK_BYTES = 1 << 20;
  private static final int OFFENCES_MAX = 20;

  private final byte[] canary;
  private final List<String> offences = new ArrayList<>();
  private long files;
  private long bytes;

  private CanaryScan(byte[] canary) {
    this.canary = canary.clone();
  }

  /** Scans all files in the folders, recursively. */
  public static Finding scan(List<Path> folders, byte[] canary) {
    var name = "no value stands in the clear on a disk";
    if (folders.isEmpty()) {
      return Finding.notChecked(name, "the nodes' folders are unknown");
    }
    var scan = new CanaryScan(canary);
    try {
      for (var folder : folders) {
        scan.walk(folder);
      }
    } catch (IOException unreadable) {
      return new Finding(
          name, Finding.Status.UNKNOWN, "unreadable", List.of(unreadable.toString()));
    }
    if (scan.files == 0) {
      return new Finding(name, Finding.Status.UNKNOWN, "no files below " + folders, List.of());
    }
    return Finding.of(
        name, "%d files, %d MiB".formatted(scan.files, scan.bytes >> 20), scan.offences);
  }

  private void walk(Path folder) throws IOException {
    for (var file : FolderTree.files(folder)) {
      try (var in = Files.newInputStream(file)) {
        files++;
        search(file, in);
      } catch (java.nio.file.NoSuchFileException vanished) {
        // Deleted by compaction or rotation.
      }
    }
  }

  private void search(Path file, InputStream in) throws IOException {
    int overlap = canary.length - 1;
    var block = new byte[BLOCK_BYTES + overlap];
    int kept = 0;
    long position = 0;
    while (true) {
      int read = in.readNBytes(block, kept, BLOCK_BYTES);
      if (read == 0) {
        return;
      }
      int end = kept + read;
      int at = indexOf(block, end);
      if (at >= 0) {
        if (offences.size() < OFFENCES_MAX) {
          offences.add(file + " at " + (position - kept + at));
        }
        return;
      }
      bytes += read;
      position += read;
      int keep = Math.min(overlap, end);
      System.arraycopy(block, end - keep, block, 0, keep);
      kept = keep;
    }
  }

  private int indexOf(byte[] block, int end) {
    byte first = canary[0];
    for (int i = 0; i + canary.length <= end; i++) {
      if (block[i] == first
          && java.util.Arrays.equals(block, i, i + canary.length, canary, 0, canary.length)) {
        return i;
      }
    }
    return -1;
  }
}
