package coffer.node.backup;

import coffer.audit.AuditCopies;
import coffer.audit.AuditHolder;
import coffer.audit.AuditSurvey.Offer;
import coffer.logfile.RotatingFile;
import coffer.node.backup.format.FileCipher;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.Manifest.SavedLog;
import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.place.BackupPlace.Content;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.SavedFile;
import coffer.stage.Reason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The audit logs in a backup. Their files only grow, so they are saved in pieces, of which the next
 * backup copies only the last again. A restore brings them back as {@link AuditCopies}.
 */
public final class SavedAuditLogs {
  private static final int PIECE_BYTES = 16 << 20;

  /** The end of a piece. With the code of a record in it, it tells pieces of equal length apart. */
  private static final int END_BYTES = 4096;

  /** The id of the empty log that stands for those which a backup of an earlier release lacks. */
  private static final String UNSAVED = "before-the-backup";

  private final NodeConnection node;
  private final Pace pace;
  private final Store store;

  /** The place of the backups. */
  interface Store {
    /** Copies a piece, unless an earlier backup has it. */
    StoredFile save(SavedFile piece, Content plain) throws IOException;
  }

  SavedAuditLogs(NodeConnection node, Pace pace, Store store) {
    this.node = node;
    this.pace = pace;
    this.store = store;
  }

  /** Saves the original of each log, or its best copy. Returns what is in the manifest. */
  List<SavedLog> save(Consumer<String> progress) throws IOException {
    var found = node.call(new NodeCall.ListAuditLogs(), NodeCall.AuditLogs.class);
    var saved = new ArrayList<SavedLog>();
    for (var silent : found.silent()) {
      progress.accept(
          "node %s does not answer: the backup has its audit log only as far as it was copied"
              .formatted(silent));
      if (found.logs().stream().noneMatch(offer -> offer.log().id().startsWith(silent))) {
        saved.add(new SavedLog(silent, List.of()));
      }
    }
    for (var offer : found.logs()) {
      var pieces = new ArrayList<StoredFile>();
      try {
        for (var file : offer.log().files()) {
          for (long at = 0; at < file.bytes(); at += PIECE_BYTES) {
            pieces.add(save(offer, file.number(), at, Math.min(PIECE_BYTES, file.bytes() - at)));
          }
        }
      } catch (UnreadException unread) {
        // The objects matter more, and after a restore a search shows what is missing.
        progress.accept(
            "the backup has only a part of the audit log %s: %s"
                .formatted(offer.log().id(), unread.getMessage()));
      }
      saved.add(new SavedLog(offer.log().id(), pieces));
    }
    return saved;
  }

  /** A holder did not deliver a part of a log. */
  private static final class UnreadException extends IOException {
    UnreadException(IOException cause) {
      super(Reason.of(cause), cause);
    }
  }

  private StoredFile save(Offer offer, long file, long begin, long bytes) throws IOException {
    var id = offer.log().id();
    var content =
        new Content() {
          @Override
          public long length() {
            return bytes;
          }

          @Override
          public byte[] read(long offset, int length) throws IOException {
            int slice = Math.min(length, AuditHolder.READ_BYTES_MAX);
            pace.take(slice);
            try {
              return node.call(
                  new NodeCall.ReadAuditLog(offer.holder(), id, file, begin + offset, slice));
            } catch (NodeConnection.CallException refused) {
              throw new UnreadException(refused);
            }
          }
        };
    int end = (int) Math.min(END_BYTES, bytes);
    var source =
        "%s/%d/%d/%d/%s"
            .formatted(id, file, begin, bytes, Manifest.sha256(content.read(bytes - end, end)));
    return store.save(new SavedFile(Long.toString(file), bytes, source), content);
  }

  /**
   * Puts a backup's logs into the data folder of a running node, from which other nodes and mirrors
   * copy them. May be repeated.
   *
   * @param files with a scratch folder on the disk of the data folder
   * @param losses hears of damage; empty to refuse it
   */
  public static void restore(
      Manifest manifest,
      PlaceFiles files,
      BackupKeys keys,
      Path data,
      Optional<Consumer<String>> losses)
      throws IOException {
    var logs = manifest.auditLogs();
    var copies = new AuditCopies(data);
    var plain = files.scratch().folder().resolve("audit-file");
    for (var log : logs == null ? List.of(new SavedLog(UNSAVED, List.of())) : logs) {
      copies.add(log.id());
      var byFile = log.pieces().stream().collect(Collectors.groupingBy(StoredFile::name));
      for (var file : byFile.entrySet()) {
        Files.deleteIfExists(plain);
        try (var out = Channels.newOutputStream(RotatingFile.open(plain))) {
          for (var piece : file.getValue()) {
            var stored = new ByteArrayOutputStream();
            SavedGroups.verify(files.place(), piece, stored);
            new FileCipher(keys.fileKey(piece.stored()))
                .decrypt(new ByteArrayInputStream(stored.toByteArray()), out);
          }
        } catch (FileNotFoundException | SavedGroups.DamagedFileException lost) {
          var sentence = "the audit log %s is damaged: %s".formatted(log.id(), Reason.of(lost));
          losses
              .orElseThrow(
                  () ->
                      new SavedGroups.DamagedFileException(
                          sentence
                              + ". --backup selects another backup, and --skip-damaged restores"
                              + " what is intact"))
              .accept(sentence);
        }
        copies.adopt(log.id(), Long.parseLong(file.getKey()), plain);
      }
    }
  }
}
