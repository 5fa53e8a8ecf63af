package coffer.node.folder.mirror;

import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKey;
import coffer.node.folder.part.Part;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/**
 * The file in which a drive has its {@link KeyShare}. It has two slots, so that the old share stays
 * until enough drives have a new one; after that, both have the new one. Slots are overwritten in
 * place, which needs no free space and leaves no old share in freed blocks. All methods block.
 */
@NullMarked
record KeyShareFile(Optional<KeyShare> first, Optional<KeyShare> second) {
  static final String NAME = "key-share";
  static final int SLOT_BYTES = 4096;

  private static final byte VERSION = 1;
  private static final int STORE_CHARS = 32;
  private static final int KEY_CHARS = 16;
  private static final int CHECKED_BYTES =
      1 + STORE_CHARS + KEY_CHARS + Long.BYTES + 3 + RootKey.BYTES;

  /** Reads the file; empty if the drive has none. A slot that is damaged counts as empty. */
  static Optional<KeyShareFile> on(Path drive) throws IOException {
    try (var file = FileChannel.open(drive.resolve(NAME))) {
      return Optional.of(new KeyShareFile(slot(file, 0), slot(file, 1)));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
  }

  List<KeyShare> shares() {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** The slot that can be overwritten without the loss of a share of this generation. */
  int slotBeside(long generation) {
    return first.filter(share -> share.generation() == generation).isPresent() ? 1 : 0;
  }

  /** Overwrites one slot durably, or creates the file. */
  static void write(Path drive, int slot, KeyShare share) throws IOException {
    var bytes = encoded(share);
    try (var file = FileChannel.open(drive.resolve(NAME), StandardOpenOption.WRITE)) {
      var rest = ByteBuffer.wrap(bytes);
      while (rest.hasRemaining()) {
        file.write(rest, (long) slot * SLOT_BYTES + rest.position());
      }
      file.force(false);
    } catch (NoSuchFileException none) {
      if (!Files.isDirectory(Part.CHUNKS.in(drive))) {
        throw new IOException("its folder is empty: is the drive mounted?", none);
      }
      DurableFile.replace(
          drive.resolve(NAME), ByteBuffer.allocate(2 * SLOT_BYTES).put(bytes).put(bytes).array());
    }
  }

  static void erase(Path drive) throws IOException {
    PrivateFile.erase(drive.resolve(NAME));
  }

  private static byte[] encoded(KeyShare share) {
    var slot =
        ByteBuffer.allocate(SLOT_BYTES)
            .put(VERSION)
            .put(share.store().getBytes(StandardCharsets.US_ASCII))
            .put(share.key().getBytes(StandardCharsets.US_ASCII))
            .putLong(share.generation())
            .put((byte) share.threshold())
            .put((byte) share.count())
            .put((byte) share.number())
            .put(share.value());
    return slot.putInt(checksum(slot.array())).array();
  }

  private static Optional<KeyShare> slot(FileChannel file, int index) {
    var slot = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
    try {
      while (slot.hasRemaining()) {
        if (file.read(slot, (long) index * SLOT_BYTES + slot.position()) < 0) {
          return Optional.empty();
        }
      }
    } catch (IOException badSector) {
      return Optional.empty();
    }
    if (slot.flip().get() != VERSION || slot.getInt(CHECKED_BYTES) != checksum(slot.array())) {
      return Optional.empty();
    }
    return Optional.of(
            new KeyShare(
                new String(next(slot, STORE_CHARS), StandardCharsets.US_ASCII),
                new String(next(slot, KEY_CHARS), StandardCharsets.US_ASCII),
                slot.getLong(),
                slot.get(),
                slot.get(),
                slot.get(),
                next(slot, RootKey.BYTES)))
        .filter(share -> share.threshold() >= 2 && share.number() >= 1);
  }

  private static byte[] next(ByteBuffer slot, int length) {
    var bytes = new byte[length];
    slot.get(bytes);
    return bytes;
  }

  private static int checksum(byte[] slot) {
    var crc = new CRC32C();
    crc.update(slot, 0, CHECKED_BYTES);
    return (int) crc.getValue();
  }
}
