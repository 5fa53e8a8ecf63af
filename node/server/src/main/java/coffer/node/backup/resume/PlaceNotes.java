package coffer.node.backup.resume;

import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * Notes about work that is done, in a folder of a place: records as JSON, each in a file that is
 * named after its content (a UUID of version 3). A note that is lost or damaged only costs the work
 * again.
 */
public record PlaceNotes<T>(BackupPlace place, String folder, Class<T> type) {
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** A receiver of notes. */
  @FunctionalInterface
  public interface Visitor<T> {
    void visit(T note) throws IOException;
  }

  /** Returns when the note is durable. */
  public void add(T note) throws IOException {
    var content = JSON.writeValueAsBytes(note);
    place.write(nameOf(content), content);
  }

  /** Visits the notes that are whole. */
  public void forEach(Visitor<T> visitor) throws IOException {
    place.forEach(
        folder,
        (name, bytes) -> {
          var note = read(name);
          if (note.isPresent()) {
            visitor.visit(note.get());
          }
        });
  }

  private Optional<T> read(String name) throws IOException {
    try (var in = place.read(name)) {
      var content = in.readAllBytes();
      return name.equals(nameOf(content))
          ? Optional.of(JSON.readValue(content, type))
          : Optional.empty();
    } catch (IOException failed) {
      PlaceFiles.requireDamage(failed);
      return Optional.empty();
    }
  }

  /** Deletes all notes, as far as the place allows: the work that they are about has ended. */
  public void clear() {
    try {
      place.forEach(folder, (name, bytes) -> place.delete(name));
    } catch (IOException left) {
      // What they say is still true.
    }
  }

  private String nameOf(byte[] content) {
    return folder + "/" + UUID.nameUUIDFromBytes(content);
  }
}
