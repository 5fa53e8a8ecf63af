package coffer.node.folder.part;

import coffer.durable.DurableFile;
import coffer.node.runtime.mark.TwoSlotFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The file {@value #FILE} in each part of a data folder: whose it is, and how far all parts had
 * got. It is a {@link TwoSlotFile}, which is overwritten in place and so also on a full disk.
 *
 * @param parts those that had a record when this one was written
 * @param givenUp parts that an operator has agreed to do without
 */
record PartRecord(Owner owner, Round round, Set<Part> parts, Set<Part> givenUp) {
  static final String FILE = "part";

  private static final int NUMBERS = 11;
  private static final int HALF = 16;

  /**
   * @param store the id of the cluster, 32 hex digits
   * @param node 32 hex digits
   * @param rootKey derived from the root key, to recognize it
   */
  record Owner(String store, String node, long rootKey) {}

  /**
   * One update of the records of all parts. The next begins only when this one is durable in each,
   * so parts that belong together are at most one round apart.
   *
   * @param id random, so that copies of a folder differ once both have run
   * @param previous the id of the round before
   * @param millis since 1970; for messages only
   */
  record Round(long number, long id, long previous, long millis) {
    static final Round NONE = new Round(0, 0, 0, 0);

    Round next(long nextId, long now) {
      return new Round(number + 1, nextId, id, now);
    }

    /** Whether a part at this round belongs with one at the newest. */
    boolean reaches(Round newest) {
      return number == newest.number
          ? id == newest.id
          : number + 1 == newest.number && id == newest.previous;
    }
  }

  PartRecord {
    parts = Set.copyOf(parts);
    givenUp = Set.copyOf(givenUp);
  }

  /** Empty if the folder has no record, or a damaged one. Writes nothing. */
  static Optional<PartRecord> in(Path folder) throws IOException {
    var path = folder.resolve(FILE);
    if (!VitalFile.exists(path)) {
      return Optional.empty();
    }
    try {
      return TwoSlotFile.numbersIn(VitalFile.read(path, PartRecord::isIntact), NUMBERS)
          .map(PartRecord::of);
    } catch (NoSuchFileException onlyADamagedCopy) {
      return Optional.empty();
    }
  }

  private static PartRecord of(long[] numbers) {
    return new PartRecord(
        new Owner(id(numbers, 0), id(numbers, 2), numbers[4]),
        new Round(numbers[5], numbers[6], numbers[7], numbers[8]),
        parts(numbers[9]),
        parts(numbers[10]));
  }

  private static boolean isIntact(byte[] content) {
    return TwoSlotFile.numbersIn(content, NUMBERS).isPresent();
  }

  /** Creates or replaces the record of a folder, durably. */
  void writeTo(Path folder) throws IOException {
    // The copy is not flushed. If it is needed and outdated, the part counts as older, which is
    // safe.
    VitalFile.update(folder.resolve(FILE), PartRecord::isIntact, false, () -> writeSlot(folder));
  }

  private void writeSlot(Path folder) throws IOException {
    try (var file = TwoSlotFile.open(folder.resolve(FILE), NUMBERS)) {
      file.write(
          half(owner.store, 0),
          half(owner.store, 1),
          half(owner.node, 0),
          half(owner.node, 1),
          owner.rootKey,
          round.number,
          round.id,
          round.previous,
          round.millis,
          bits(parts),
          bits(givenUp));
      if (file.found()) {
        file.force(false);
      } else {
        file.fill();
        DurableFile.forceFolder(folder);
      }
    }
  }

  private static long half(String id, int which) {
    return HexFormat.fromHexDigitsToLong(id, which * HALF, (which + 1) * HALF);
  }

  private static String id(long[] numbers, int first) {
    var hex = HexFormat.of();
    return hex.toHexDigits(numbers[first]) + hex.toHexDigits(numbers[first + 1]);
  }

  private static long bits(Set<Part> parts) {
    return parts.stream().mapToLong(part -> 1L << part.ordinal()).sum();
  }

  private static Set<Part> parts(long bits) {
    return Arrays.stream(Part.values())
        .filter(part -> (bits & 1L << part.ordinal()) != 0)
        .collect(Collectors.toSet());
  }
}
