package coffer.node.backup.format;

import coffer.kms.rootkey.RootKeyCopy;
import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the manifests of a place have of root keys. One backup can give the key of another: of one
 * with the same key, and of one with a key that its own has replaced.
 *
 * @param entries the newest first
 */
public record SavedKeys(List<Entry> entries) {
  /**
   * The part of a manifest that is about root keys.
   *
   * @param fingerprint that of its own key
   * @param saved the fingerprints of the keys that outlive the machine, as far as it knows
   * @param sealed as in the manifest
   */
  public record Entry(
      String id, String fingerprint, List<String> saved, Map<String, byte[]> sealed) {
    public static Entry of(Manifest manifest) {
      var saved = manifest.savedKeys();
      if (saved == null) {
        var wrapped = manifest.sealed().getOrDefault(RootKeys.WRAPPED_FILE, new byte[0]);
        saved = RootKeyCopy.opensElsewhere(wrapped) ? List.of(manifest.fingerprint()) : List.of();
      }
      return new Entry(manifest.id(), manifest.fingerprint(), saved, manifest.sealed());
    }

    /** Whether whoever has this backup's key has that one too. */
    public boolean leadsTo(String other) {
      return fingerprint.equals(other) || saved.contains(other);
    }
  }

  /** Reads all manifests, except for damaged ones. Blocks. */
  public static SavedKeys in(BackupPlace place) throws IOException {
    var entries = new ArrayList<Entry>();
    for (var id : Manifest.ids(place).reversed()) {
      try {
        entries.add(Entry.of(Manifest.of(place, id)));
      } catch (IOException damaged) {
        PlaceFiles.requireDamage(damaged);
      }
    }
    return new SavedKeys(entries);
  }

  /** Whether some backup shows that the key of this one outlives the machine. */
  public boolean hasKeyOf(String id) {
    return holderFor(id, _ -> true).isPresent();
  }

  /** The backups that must stay with these, because they alone have the key of one of them. */
  public List<String> neededBy(Collection<String> staying) {
    var needed = new ArrayList<String>();
    for (var id : staying) {
      if (holderFor(id, other -> staying.contains(other) || needed.contains(other)).isEmpty()) {
        holderFor(id, _ -> true).ifPresent(needed::add);
      }
    }
    return needed;
  }

  private Optional<String> holderFor(String id, Predicate<String> among) {
    return entries.stream()
        .filter(entry -> entry.id.equals(id))
        .flatMap(own -> entries.stream().filter(entry -> entry.saved.contains(own.fingerprint)))
        .map(Entry::id)
        .filter(among)
        .findFirst();
  }
}
