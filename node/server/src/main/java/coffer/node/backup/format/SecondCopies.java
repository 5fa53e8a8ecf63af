package coffer.node.backup.format;

import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.stage.Reason;
import coffer.store.checksum.Hashes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A place that keeps a second copy of the small files that describe the others: its owner, the
 * manifests and the lists of packs. One bad block in them would otherwise cost a whole backup.
 *
 * <p>The copy of a file is {@code copies/<folder>-<name>}, and has the content followed by its
 * SHA-256. It is written after the file and deleted before it. An intact copy is read in preference
 * to the file, since a manifest's digest does not cover its seal.
 */
public record SecondCopies(BackupPlace place) implements BackupPlace {
  private static final String COPIES = "copies";
  private static final List<String> FOLDERS = List.of(Manifest.FOLDER, PackDirectory.FOLDER);
  private static final int DIGEST_BYTES = 32;

  /** Copies are checked in memory. Only a prune of release 0.2.0 has written longer lists. */
  private static final int BYTES_MAX = 32 << 20;

  private static boolean hasCopy(String name) {
    return name.equals(PlaceOwner.FILE)
        || FOLDERS.stream().anyMatch(folder -> name.startsWith(folder + "/"));
  }

  private static String copyOf(String name) {
    return COPIES + "/" + name.replace('/', '-');
  }

  @Override
  public void write(String name, Content content) throws IOException {
    if (!hasCopy(name) || content.length() > BYTES_MAX) {
      place.write(name, content);
      return;
    }
    var bytes = content.read(0, (int) content.length());
    place.write(name, bytes);
    writeCopy(name, bytes);
  }

  private void writeCopy(String name, byte[] content) throws IOException {
    var copy =
        ByteBuffer.allocate(content.length + DIGEST_BYTES)
            .put(content)
            .put(Hashes.sha256().digest(content));
    place.write(copyOf(name), copy.array());
  }

  @Override
  public InputStream read(String name) throws IOException {
    var copy = hasCopy(name) ? readCopy(name) : Optional.<byte[]>empty();
    return copy.isPresent() ? new ByteArrayInputStream(copy.get()) : place.read(name);
  }

  /** The content in the copy of a file, if that is intact. */
  private Optional<byte[]> readCopy(String name) throws IOException {
    var copy = readOrEmpty(copyOf(name));
    var content = Arrays.copyOf(copy, Math.max(0, copy.length - DIGEST_BYTES));
    var digest = Arrays.copyOfRange(copy, content.length, copy.length);
    return Optional.of(content).filter(_ -> Arrays.equals(digest, Hashes.sha256().digest(content)));
  }

  private byte[] readOrEmpty(String name) throws IOException {
    try (var in = place.read(name)) {
      return in.readNBytes(BYTES_MAX + DIGEST_BYTES);
    } catch (IOException failed) {
      PlaceFiles.requireDamage(failed);
      return new byte[0];
    }
  }

  @Override
  public InputStream readDamaged(String name) throws IOException {
    return place.readDamaged(name);
  }

  /** Also gives the files of earlier releases their copies. */
  @Override
  public void repair(Consumer<String> report) throws IOException {
    var names = new ArrayList<>(List.of(PlaceOwner.FILE));
    for (var folder : FOLDERS) {
      names.addAll(list(folder).keySet());
    }
    for (var name : names) {
      var content = readOrEmpty(name);
      var copy = readCopy(name);
      try {
        if (copy.isPresent() && !Arrays.equals(content, copy.get())) {
          report.accept(
              name + " in " + place + " is missing or damaged: rewriting it from its second copy");
          place.write(name, copy.get());
        } else if (copy.isEmpty() && content.length <= BYTES_MAX && isValid(name, content)) {
          writeCopy(name, content);
        }
      } catch (IOException readOnly) {
        report.accept("some files in " + place + " keep a single copy: " + Reason.of(readOnly));
        return;
      }
    }
  }

  /** A copy of a damaged file would hide the intact one that an operator puts in its place. */
  private boolean isValid(String name, byte[] content) {
    if (name.startsWith(PackDirectory.FOLDER)) {
      return name.endsWith(Manifest.sha256(content));
    }
    try {
      if (name.equals(PlaceOwner.FILE)) {
        PlaceOwner.owner(place);
      } else {
        Manifest.read(place, name.substring(Manifest.FOLDER.length() + 1));
      }
      return true;
    } catch (IOException damaged) {
      return false;
    }
  }

  @Override
  public SortedMap<String, Long> list(String folder) throws IOException {
    var files = new TreeMap<>(place.list(folder));
    if (FOLDERS.contains(folder)) {
      var prefix = copyOf(folder + "/");
      place.forEach(
          COPIES,
          (copy, bytes) -> {
            if (copy.startsWith(prefix)) {
              files.putIfAbsent(
                  folder + "/" + copy.substring(prefix.length()),
                  Math.max(0, bytes - DIGEST_BYTES));
            }
          });
    }
    return files;
  }

  @Override
  public void forEach(String folder, Visitor visitor) throws IOException {
    if (FOLDERS.contains(folder)) {
      BackupPlace.super.forEach(folder, visitor);
    } else {
      place.forEach(folder, visitor);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    if (hasCopy(name)) {
      place.delete(copyOf(name));
    }
    place.delete(name);
  }

  @Override
  public void clean() throws IOException {
    place.clean();
  }

  @Override
  public void close() {
    place.close();
  }

  @Override
  public String toString() {
    return place.toString();
  }
}
