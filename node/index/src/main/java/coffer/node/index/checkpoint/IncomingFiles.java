package coffer.node.index.checkpoint;

import coffer.durable.DurableFile;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The files that a replica has received, under their fingerprints, with {@code .part} while one is
 * incomplete; {@code source} has the id of the node that it catches up from. They stay until it has
 * caught up, so that a later checkpoint of that node costs only the files that are new.
 */
record IncomingFiles(Path folder) {
  private static final String SOURCE = "source";
  private static final String PART = ".part";

  Optional<String> source() throws IOException {
    var file = folder.resolve(SOURCE);
    return Files.exists(file)
        ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
        : Optional.empty();
  }

  void setSource(String node) throws IOException {
    DurableFile.createFolders(folder);
    DurableFile.replace(folder.resolve(SOURCE), node.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The bytes of all files that have arrived. */
  long bytes() throws IOException {
    return Folders.list(folder).stream()
        .filter(file -> !file.endsWith(SOURCE))
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  /** Deletes the files that the checkpoint does not have. */
  void keepOnly(Offer offer) throws IOException {
    var wanted = new HashSet<Path>();
    wanted.add(folder.resolve(SOURCE));
    for (var file : offer.files()) {
      wanted.add(whole(file));
      wanted.add(part(file));
    }
    for (var path : Folders.list(folder)) {
      if (!wanted.contains(path)) {
        Files.delete(path);
      }
    }
  }

  /**
   * Fetches what is missing of a file.
   *
   * @param received is told the length of each piece
   */
  void fetch(Offer.File file, RowSource source, LongConsumer received) throws IOException {
    if (Files.exists(whole(file))) {
      return;
    }
    // At least a byte, whose checksum covers all before it.
    long offset = Math.max(0, Math.min(part(file).toFile().length(), file.bytes() - 1));
    source.ask(
        new Request.File(file.fingerprint(), offset),
        pieces -> {
          FilePieces.receive(pieces, part(file), offset, file.bytes(), received);
          return Files.move(part(file), whole(file), StandardCopyOption.ATOMIC_MOVE);
        });
  }

  /** Makes a database of the files in a new folder; what is done to it leaves them as they are. */
  void stage(Offer offer, Path staged) throws IOException {
    DurableFile.createFolders(staged);
    for (var file : offer.files()) {
      var name = staged.resolve(file.name());
      if (file.immutable()) {
        Folders.link(name, whole(file));
      } else {
        DurableFile.force(Files.copy(whole(file), name));
      }
    }
  }

  /** Deletes the files, and forgets their source. */
  void clear() throws IOException {
    Folders.delete(folder);
  }

  private Path whole(Offer.File file) {
    return folder.resolve(file.fingerprint());
  }

  private Path part(Offer.File file) {
    return folder.resolve(file.fingerprint() + PART);
  }
}
