package coffer.node.backup;

import coffer.node.backup.PackDirectory.Pack;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reading of packs, each whole and verified. What it finds is noted in the place. */
final class PackReader {
  private static final byte[] NOTHING = {};

  private final BackupPlace place;
  private final PlaceFiles files;

  /** Whether a pack is whole, for those that were read. */
  private final Map<String, Boolean> checked = new HashMap<>();

  private final List<String> damage = new ArrayList<>();
  private long bytes;

  /** The last pack that was read: the next blob often begins in it. */
  private String held = "";

  private byte[] content = NOTHING;

  PackReader(BackupPlace place, PlaceFiles files) {
    this.place = place;
    this.files = files;
  }

  /**
   * Reads a pack; empty when it is missing or damaged.
   *
   * @throws IOException when the place does not tell
   */
  Optional<byte[]> content(Pack pack) throws IOException {
    if (!held.equals(pack.name()) && checked.getOrDefault(pack.name(), true)) {
      held = "";
      content = NOTHING;
      try {
        content = read(pack);
        held = pack.name();
        bytes += pack.bytes();
        files.foundWhole(pack.file());
      } catch (IOException failed) {
        PlaceFiles.requireDamage(failed);
        damage.add(files.foundDamaged(pack.file(), pack.bytes(), failed));
      }
      checked.put(pack.name(), !held.isEmpty());
    }
    return held.equals(pack.name()) ? Optional.of(content) : Optional.empty();
  }

  private byte[] read(Pack pack) throws IOException {
    try (var in = place.read(pack.file())) {
      var read = new byte[Math.toIntExact(pack.bytes())];
      // In slices, since a channel takes a buffer outside the heap that is as long as the read.
      int length = 0;
      for (int got = 1; got > 0 && length < read.length; length += got) {
        got = in.readNBytes(read, length, Math.min(1 << 20, read.length - length));
      }
      if (length < read.length || in.read() >= 0 || !Manifest.sha256(read).equals(pack.sha256())) {
        throw new IOException(pack.file() + " in " + place + " is damaged");
      }
      return read;
    }
  }

  /** Whether all packs of a copy match their digests; reads each pack once. */
  boolean isWhole(PackedBlob blob) throws IOException {
    boolean whole = true;
    for (var part : blob.parts()) {
      var known = checked.get(part.pack().name());
      whole &= known == null ? content(part.pack()).isPresent() : known;
    }
    return whole;
  }

  /** A sentence for each pack that was missing or damaged. */
  List<String> damage() {
    return List.copyOf(damage);
  }

  /** Length of the whole packs that were read. */
  long bytes() {
    return bytes;
  }
}
