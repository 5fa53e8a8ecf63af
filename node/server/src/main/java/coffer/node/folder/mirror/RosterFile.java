package coffer.node.folder.mirror;

import coffer.node.config.MirrorPaths;
import coffer.vital.VitalFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A {@link Roster} as one drive stores it. The file has two slots, which are overwritten in turns:
 * that needs no free space, and creates nothing on a mount point whose drive has gone. A slot is
 * CRC32C (u32) and length (u32) of what follows, and the fields of {@link #encoded}.
 *
 * @param drive the id of this drive in rosters
 * @param isDataFolder whether keys, log and index are in the drive's folder itself
 */
record RosterFile(String drive, boolean isDataFolder, Roster roster) {
  static final int SLOT_BYTES = 32 << 10;

  private static final int VERSION = 1;
  private static final int HEAD_BYTES = 2 * Integer.BYTES;

  /**
   * Reads the file; empty if the drive has none.
   *
   * @throws IOException also when both slots are damaged
   */
  static Optional<RosterFile> in(Path drive) throws IOException {
    try {
      var bytes = read(drive);
      return Optional.of(slot(bytes, newerSlot(bytes)).orElseThrow(() -> new Damaged(drive)));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
  }

  /** As {@link #in}, but empty for a damaged file too. */
  static Optional<RosterFile> intactIn(Path drive) throws IOException {
    try {
      return in(drive);
    } catch (Damaged damaged) {
      return Optional.empty();
    }
  }

  /**
   * The position that this drive knows to be acknowledged.
   *
   * @param marks the sum of the watermarks in its folder, which may be of any history unless
   *     current
   */
  long reached(long marks) {
    return Math.max(roster.lineage().reached(), roster.current().contains(drive) ? marks : 0);
  }

  /** Thrown for a file without a valid slot. */
  static final class Damaged extends IOException {
    private static final long serialVersionUID = 1L;

    Damaged(Path drive) {
      super(MirrorPaths.roster(drive) + " is damaged");
    }
  }

  private static byte[] read(Path drive) throws IOException {
    return Arrays.copyOf(
        VitalFile.read(MirrorPaths.roster(drive), RosterFile::isIntact), 2 * SLOT_BYTES);
  }

  /** One slot is enough, since a crash may tear the other. */
  private static boolean isIntact(byte[] content) {
    try {
      return content.length == 2 * SLOT_BYTES && slot(content, newerSlot(content)).isPresent();
    } catch (IOException ofALaterRelease) {
      return true;
    }
  }

  private static int newerSlot(byte[] bytes) throws IOException {
    return epoch(slot(bytes, 1)) > epoch(slot(bytes, 0)) ? 1 : 0;
  }

  private static long epoch(Optional<RosterFile> file) {
    return file.map(found -> found.roster.epoch()).orElse(-1L);
  }

  /** The folder of this drive's keys, log and index. */
  Path folderOn(Path path) {
    return isDataFolder ? path : MirrorPaths.mirror(path);
  }

  /** Writes a new file, durably. */
  void create(Path path) throws IOException {
    var slot = encoded();
    VitalFile.write(
        MirrorPaths.roster(path),
        ByteBuffer.allocate(2 * SLOT_BYTES).put(0, slot).put(SLOT_BYTES, slot).array());
  }

  /** Replaces an earlier roster of the same drive, durably. */
  void update(Path path) throws IOException {
    VitalFile.update(
        MirrorPaths.roster(path), RosterFile::isIntact, true, () -> writeOlderSlot(path));
  }

  private void writeOlderSlot(Path path) throws IOException {
    var bytes = read(path);
    int newer = newerSlot(bytes);
    var before = slot(bytes, newer).orElseThrow(() -> new Damaged(path));
    if (!before.drive.equals(drive) || before.roster.epoch() >= roster.epoch()) {
      throw new IOException(path + " has the roster of another drive, or a later one");
    }
    try (var file = FileChannel.open(MirrorPaths.roster(path), StandardOpenOption.WRITE)) {
      var slot = ByteBuffer.wrap(encoded());
      while (slot.hasRemaining()) {
        file.write(slot, (long) (1 - newer) * SLOT_BYTES + slot.position());
      }
      file.force(false);
    }
  }

  private byte[] encoded() throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeByte(VERSION);
    out.writeUTF(drive);
    out.writeBoolean(isDataFolder);
    out.writeUTF(roster.owner().store());
    out.writeUTF(roster.owner().node());
    out.writeLong(roster.epoch());
    out.writeLong(roster.floor());
    out.writeUTF(roster.home());
    out.writeShort(roster.drives().size());
    for (var each : roster.drives().entrySet()) {
      out.writeUTF(each.getKey());
      out.writeBoolean(roster.current().contains(each.getKey()));
      out.writeUTF(each.getValue().toString());
    }
    roster.lineage().writeTo(out);
    var body = bytes.toByteArray();
    if (HEAD_BYTES + body.length > SLOT_BYTES) {
      throw new IOException("the paths of the drives are too long for the roster");
    }
    return ByteBuffer.allocate(HEAD_BYTES + body.length)
        .putInt(checksum(body, 0, body.length))
        .putInt(body.length)
        .put(body)
        .array();
  }

  private static Optional<RosterFile> slot(byte[] bytes, int index) throws IOException {
    var head = ByteBuffer.wrap(bytes, index * SLOT_BYTES, HEAD_BYTES);
    int sum = head.getInt();
    int length = head.getInt();
    int start = head.position();
    if (length <= 0 || length > SLOT_BYTES - HEAD_BYTES || sum != checksum(bytes, start, length)) {
      return Optional.empty();
    }
    var in = new DataInputStream(new ByteArrayInputStream(bytes, start, length));
    if (in.readByte() != VERSION) {
      throw new IOException("the roster is that of a later release");
    }
    var drive = in.readUTF();
    boolean isDataFolder = in.readBoolean();
    var owner = new Roster.Owner(in.readUTF(), in.readUTF());
    long epoch = in.readLong();
    long floor = in.readLong();
    var home = in.readUTF();
    var current = new HashSet<String>();
    var drives = new HashMap<String, Path>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      var id = in.readUTF();
      if (in.readBoolean()) {
        current.add(id);
      }
      drives.put(id, Path.of(in.readUTF()));
    }
    var lineage = in.available() > 0 ? Lineage.read(in) : Lineage.NONE;
    return Optional.of(
        new RosterFile(
            drive, isDataFolder, new Roster(owner, epoch, floor, home, current, drives, lineage)));
  }

  private static int checksum(byte[] bytes, int start, int length) {
    var crc = new CRC32C();
    crc.update(bytes, start, length);
    return (int) crc.getValue();
  }
}
