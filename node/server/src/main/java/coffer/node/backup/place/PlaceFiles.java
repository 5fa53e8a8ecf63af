package coffer.node.backup.place;

import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.List;

/**
 * What is known about the files of a place without reading them: their lengths at one moment, and
 * the findings of those who read them before. A finding is a file in {@code damaged/}, named after
 * the damaged one.
 */
public final class PlaceFiles {
  private static final String FINDINGS = "damaged";
  private static final String TABLES = "tables";
  private static final List<String> FOLDERS = List.of("directories", "packs", TABLES);

  private final BackupPlace place;
  private final Scratch scratch;
  private final ScratchTable lengths;
  private final ScratchTable findings;

  /** Lists the place. */
  public PlaceFiles(BackupPlace place, Scratch scratch) throws IOException {
    this.place = place;
    this.scratch = scratch;
    lengths = scratch.table();
    findings = scratch.table();
    for (var folder : FOLDERS) {
      place.forEach(folder, lengths::put);
    }
    place.forEach(FINDINGS, findings::put);
  }

  public BackupPlace place() {
    return place;
  }

  /** Where the listing is kept. */
  public Scratch scratch() {
    return scratch;
  }

  /** Lists the place again. */
  public PlaceFiles now() throws IOException {
    return new PlaceFiles(place, scratch);
  }

  /** Visits the files that a folder had, in the order of their names. */
  public void forEach(String folder, BackupPlace.Visitor visitor) throws IOException {
    lengths.forEach(folder + "/", visitor::file);
  }

  /** Adds a file that was written since the listing. */
  public void add(String file, long bytes) {
    lengths.put(file, bytes);
  }

  /**
   * Returns if a failure to read a file shows that the file is missing or damaged.
   *
   * @throws IOException the failure itself, if it is the fault of the place or of permissions
   */
  public static void requireDamage(IOException failed) throws IOException {
    if (failed instanceof UnreachablePlaceException || failed instanceof AccessDeniedException) {
      throw failed;
    }
  }

  /** Whether the file is there, and has this length. */
  public boolean has(String file, long bytes) {
    return lengths.get(file).orElse(-1) == bytes;
  }

  /** As {@link #has}, and nobody has found it damaged. */
  public boolean isSound(String file, long bytes) {
    return has(file, bytes) && !findings.contains(finding(file));
  }

  /** Whether the packs and their directories are in a later listing as they are here. */
  public boolean packsAreIn(PlaceFiles later) throws IOException {
    var all = new boolean[] {true};
    lengths.forEach(
        "",
        (file, bytes) ->
            all[0] &=
                file.startsWith(TABLES) || !isSound(file, bytes) || later.isSound(file, bytes));
    return all[0];
  }

  /**
   * Notes that a file did not match its digest, unless the listing shows the damage anyway.
   *
   * @param bytes the length that it should have
   * @param why the failure of the read
   * @return a sentence for the operator
   */
  public String foundDamaged(String file, long bytes, IOException why) {
    var reason = String.valueOf(why.getMessage());
    var sentence = reason.contains(file) ? reason : file + " in " + place + ": " + reason;
    if (!isSound(file, bytes)) {
      return sentence;
    }
    findings.add(finding(file));
    try {
      place.write(finding(file), (file + " is damaged\n").getBytes(StandardCharsets.UTF_8));
      return sentence;
    } catch (IOException readOnly) {
      return sentence
          + " (this could not be recorded there: delete the file, or later backups will rely on"
          + " it)";
    }
  }

  /** Withdraws the finding about a file that matches its digest again, if there is one. */
  public void foundWhole(String file) {
    if (findings.contains(finding(file))) {
      findings.remove(finding(file));
      try {
        place.delete(finding(file));
      } catch (IOException readOnly) {
        // A finding too many costs a copy, and loses nothing.
      }
    }
  }

  /** Deletes the findings about files that are gone. */
  public void dropStaleFindings() throws IOException {
    findings.forEach(
        "",
        (finding, bytes) -> {
          if (!lengths.contains(finding.substring(FINDINGS.length() + 1).replaceFirst("-", "/"))) {
            place.delete(finding);
          }
        });
  }

  private static String finding(String file) {
    return FINDINGS + "/" + file.replace('/', '-');
  }
}
