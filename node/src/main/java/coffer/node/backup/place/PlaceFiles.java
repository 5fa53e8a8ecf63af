package coffer.node.backup.place;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
  private final Map<String, Long> lengths = new HashMap<>();
  private final Set<String> findings;

  /** Lists the place. */
  public PlaceFiles(BackupPlace place) throws IOException {
    this.place = place;
    for (var folder : FOLDERS) {
      lengths.putAll(place.list(folder));
    }
    findings = new HashSet<>(place.list(FINDINGS).keySet());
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
    return lengths.getOrDefault(file, -1L) == bytes;
  }

  /** As {@link #has}, and nobody has found it damaged. */
  public boolean isSound(String file, long bytes) {
    return has(file, bytes) && !findings.contains(finding(file));
  }

  /** Whether the packs and their directories are in a later listing as they are here. */
  public boolean packsAreIn(PlaceFiles later) {
    return lengths.entrySet().stream()
        .filter(file -> !file.getKey().startsWith(TABLES))
        .filter(file -> isSound(file.getKey(), file.getValue()))
        .allMatch(file -> later.isSound(file.getKey(), file.getValue()));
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
      return sentence + " (this could not be noted there: delete it, or backups will build on it)";
    }
  }

  /** Withdraws the finding about a file that matches its digest again, if there is one. */
  public void foundWhole(String file) {
    if (findings.remove(finding(file))) {
      try {
        place.delete(finding(file));
      } catch (IOException readOnly) {
        // A finding too many costs a copy, and loses nothing.
      }
    }
  }

  /** Deletes the findings about files that are gone. */
  public void dropStaleFindings() throws IOException {
    var stale = new HashSet<>(findings);
    lengths.keySet().forEach(file -> stale.remove(finding(file)));
    for (var finding : stale) {
      place.delete(finding);
    }
  }

  private static String finding(String file) {
    return FINDINGS + "/" + file.replace('/', '-');
  }
}
