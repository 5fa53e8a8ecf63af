package coffer.node.backup.resume;

import coffer.node.backup.place.BackupPlace;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The files that interrupted verifications have read and found whole, noted once a minute. */
public final class VerifiedFiles {
  /** After this a file is read again, since it may have decayed. */
  public static final Duration LASTS = Duration.ofDays(7);

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final PlaceNotes<Note> notes;
  private final Clock clock;
  private final ScratchTable earlier;
  private final List<String> unnoted = new ArrayList<>();
  private Instant notedAt;
  private long count;

  /**
   * @param millis when the first of the files was read, since 1970
   * @param files each as its name, a space, and its digest
   */
  record Note(long millis, List<String> files) {}

  /** Reads the notes. */
  public VerifiedFiles(BackupPlace place, Scratch scratch, Clock clock) throws IOException {
    this.clock = clock;
    notes = new PlaceNotes<>(place, "verified", Note.class);
    earlier = scratch.table();
    notedAt = clock.instant();
    notes.forEach(this::take);
  }

  private void take(Note note) {
    var age = Duration.between(Instant.ofEpochMilli(note.millis), notedAt);
    if (!age.isNegative() && age.compareTo(LASTS) < 0) {
      count += note.files.stream().filter(earlier::add).count();
    }
  }

  /** The number of files that earlier verifications have read. */
  public long count() {
    return count;
  }

  /** Whether an earlier verification has found this digest. */
  public boolean has(String file, String sha256) {
    return earlier.contains(file + " " + sha256);
  }

  /** Notes that a file has this digest. */
  public void add(String file, String sha256) {
    unnoted.add(file + " " + sha256);
    var now = clock.instant();
    if (Duration.between(notedAt, now).abs().compareTo(INTERVAL) >= 0) {
      try {
        notes.add(new Note(notedAt.toEpochMilli(), unnoted));
      } catch (IOException readOnly) {
        // The next verification reads them again.
      }
      unnoted.clear();
      notedAt = now;
    }
  }

  /** Makes the next verification read everything. */
  public void end() {
    notes.clear();
  }
}
