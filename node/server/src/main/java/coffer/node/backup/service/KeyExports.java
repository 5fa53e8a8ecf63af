package coffer.node.backup.service;

import coffer.admin.AdminApi;
import coffer.admin.AdminCaller;
import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminPart;
import coffer.admin.AdminRequest;
import coffer.admin.AdminRoute;
import coffer.durable.DurableFile;
import coffer.durable.ProcessUser;
import coffer.kms.ring.KeyRing;
import coffer.node.index.ExportedKey;
import coffer.worker.Workers;
import com.fasterxml.jackson.databind.DeserializationFeature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The record that the operator has a copy of the root key. The key itself passes through no call: a
 * command opens it, and tells the node. A command that finds no node leaves a note in the data
 * folder, from which the next start makes the same call.
 */
public final class KeyExports {
  public static final AdminRoute<Export, AdminRoute.None> RECORD =
      AdminRoute.post(
              "root-key/exported", "RecordRootKeyExport", Export.class, AdminRoute.None.class)
          .localOnly();

  private static final String FILE = "key-exports";
  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final int OTHER_KEY = 409;

  /**
   * A copy.
   *
   * @param file its path, or {@code -} for the standard output
   * @param time when it was made, or given to a restore
   */
  public record Export(String fingerprint, String file, String time) {}

  /** A line of the file. */
  record Note(String user, Export export) {}

  private KeyExports() {}

  /**
   * Adds the route, and passes on the notes of the folder.
   *
   * @param fingerprint that of the node's root key
   */
  public static void addTo(
      AdminApi api, Path data, KeyRing ring, String fingerprint, Workers workers) {
    api.add(
        RECORD,
        (export, _) -> {
          if (!export.fingerprint().equals(fingerprint)) {
            throw AdminException.conflict("this node has the root key " + fingerprint);
          }
          if (!new ExportedKey(fingerprint).save(ring)) {
            throw AdminException.unavailable("the index takes no writes: see coffer status");
          }
          return AdminRoute.NONE;
        });
    if (Files.exists(data.resolve(FILE))) {
      workers
          .once("recording the export of the root key", () -> passOn(api, data, ring, fingerprint))
          .retrying(RETRY)
          .wakeIn(Duration.ZERO);
    }
  }

  /** Leaves a note in the folder of a node that does not run. Blocks. */
  public static void note(Path data, Export export) throws IOException {
    var text = new StringBuilder();
    var notes = notes(data);
    notes.add(new Note(ProcessUser.name(), export));
    for (var note : notes) {
      text.append(NodeCall.JSON.writeValueAsString(note)).append('\n');
    }
    DurableFile.replace(data.resolve(FILE), text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Whether the operator has a copy of this key. Blocks. */
  static boolean has(Path data, KeyRing ring, String fingerprint) throws IOException {
    // The notes first, since they are deleted after the row is written.
    return names(notes(data), fingerprint) || new ExportedKey(fingerprint).isIn(ring);
  }

  private static boolean names(List<Note> notes, String fingerprint) {
    return notes.stream().anyMatch(note -> note.export().fingerprint().equals(fingerprint));
  }

  private static void passOn(AdminApi api, Path data, KeyRing ring, String fingerprint)
      throws IOException {
    var notes = notes(data);
    // Before the calls, or each attempt without a quorum would be an event of the audit log.
    if (names(notes, fingerprint) && !new ExportedKey(fingerprint).save(ring)) {
      throw new IOException("the index takes no writes");
    }
    for (var note : notes) {
      var caller =
          new AdminCaller(
              Map.of("type", "LocalUser", "userName", note.user()),
              "local",
              "",
              UUID.randomUUID().toString());
      var body = AdminJson.body(RECORD, note.export());
      var request = AdminRequest.of("POST", AdminRoute.PREFIX + RECORD.path(), body, caller);
      try (var answer = api.fromSocket(request)) {
        var part = answer.read();
        while (part instanceof AdminPart.Idle) {
          part = answer.read();
        }
        if (part instanceof AdminPart.Failed(var error) && error.status() != OTHER_KEY) {
          throw new IOException(error.message());
        }
      }
    }
    Files.deleteIfExists(data.resolve(FILE));
  }

  /** A damaged line is left out, so that the next backup asks for another export. */
  private static List<Note> notes(Path data) throws IOException {
    var notes = new ArrayList<Note>();
    try {
      new String(Files.readAllBytes(data.resolve(FILE)), StandardCharsets.UTF_8)
          .lines()
          .forEach(line -> parsed(line).ifPresent(notes::add));
    } catch (NoSuchFileException none) {
      return notes;
    }
    return notes;
  }

  private static Optional<Note> parsed(String line) {
    try {
      return Optional.ofNullable(
          NodeCall.JSON
              .readerFor(Note.class)
              .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
              .readValue(line));
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }
}
