package coffer.node.backup.format;

import coffer.kms.rootkey.RootKey;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.resume.PlaceNotes;
import coffer.store.checksum.Hashes;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The description of a whole backup, written last: without it there is no backup.
 *
 * <p>The file {@code backups/<id>} has two lines: this record as JSON, then the SHA-256 of that
 * line and its seal, an HMAC under the root key, both in hex. Unknown members are ignored.
 *
 * @param version see {@link #versionOf}; a higher one is refused
 * @param id sorts by time
 * @param zone the zone of the node that was asked
 * @param unbound whether rows may lack an authentication code, as in the folder of an older release
 * @param rootKey a value by which the root key is recognized
 * @param sealed small files of the data folder, encrypted, by name
 * @param blobs number of the blobs copied for this backup
 * @param bytes length of all files written for this backup
 * @param missing blobs that no node had when they were copied; the first {@value #MISSING_MAX}
 * @param folder the data folder of the node that was asked, where a command on its machine can get
 *     the keys; null in backups of earlier releases
 * @param allMissing the {@link BlobList} of all such blobs; null if {@code missing} has them all
 * @param auditLogs null in backups of earlier releases
 * @param savedKeys the fingerprints of the root key and of those that it has replaced, if it is
 *     sealed in this backup or the operator has a copy, and else none; null in backups of earlier
 *     releases
 */
public record Manifest(
    int version,
    String id,
    String created,
    String cluster,
    String zone,
    boolean unbound,
    String rootKey,
    Map<String, byte[]> sealed,
    List<Group> groups,
    long blobs,
    long bytes,
    List<String> missing,
    @Nullable String folder,
    @Nullable StoredFile allMissing,
    @Nullable List<SavedLog> auditLogs,
    @Nullable List<String> savedKeys) {
  public static final int VERSION = 1;

  /** Of a backup with rows under earlier root keys, which earlier releases would leave out. */
  private static final int VERSION_ROTATING = 2;

  /** The same, with a group that is not named like its scope. Version 3 has only such a group. */
  private static final int VERSION_GROUPS_ROTATING = 4;

  /** Of a backup with encrypted rows, which releases before 0.6.0 cannot read. */
  private static final int VERSION_ENCRYPTED = 5;

  private static final int VERSION_ENCRYPTED_ROTATING = 6;

  /** The name of the group that has the keys. */
  public static final String REGION = "region";

  public static final String FOLDER = "backups";
  public static final int MISSING_MAX = 1000;

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

  /**
   * The saved files of an index group.
   *
   * @param scope the id of the scope in which its blobs are placed; null if that is its name
   */
  public record Group(String name, List<StoredFile> files, @Nullable String scope) {
    public Group(String name, List<StoredFile> files) {
      this(name, files, null);
    }
  }

  /**
   * An audit log.
   *
   * @param pieces of its files, in their order; each has the number of its file as its name
   */
  public record SavedLog(String id, List<StoredFile> pieces) {}

  /**
   * A file of a group.
   *
   * @param name in the database's folder
   * @param source equal for the same unchanged file in two backups
   * @param stored its name in the place of the backups
   * @param blobs the {@link BlobList} of a table; null when its rows refer to none
   * @param intact whether RocksDB's checksums were right when the file was copied; null if they
   *     were not checked, as before release 0.5.0
   */
  public record StoredFile(
      String name,
      String source,
      String stored,
      long bytes,
      String sha256,
      @Nullable StoredFile blobs,
      @Nullable Boolean intact) {
    public StoredFile(
        String name,
        String source,
        String stored,
        long bytes,
        String sha256,
        @Nullable StoredFile blobs) {
      this(name, source, stored, bytes, sha256, blobs, null);
    }

    public StoredFile checked(boolean isIntact) {
      return new StoredFile(name, source, stored, bytes, sha256, blobs, isIntact);
    }

    /** Whether the file was damaged before it was copied. */
    public boolean wasDamaged() {
      return Boolean.FALSE.equals(intact);
    }

    public StoredFile with(@Nullable StoredFile list) {
      return new StoredFile(name, source, stored, bytes, sha256, list, intact);
    }

    /** Whether this is a {@link BlobList}. */
    @JsonIgnore
    public boolean isList() {
      return source.isEmpty();
    }
  }

  /**
   * A file that a backup has copied before it has a manifest. The next backup builds on it, and a
   * prune keeps it and the blobs of its list.
   */
  public record Copied(String rootKey, String group, StoredFile file) {
    public static PlaceNotes<Copied> in(BackupPlace place) {
      return new PlaceNotes<>(place, "unfinished", Copied.class);
    }
  }

  /**
   * The finding of a verification that a backup cannot be restored, although its files are
   * unchanged.
   */
  public record Unrestorable(String id) {
    public static PlaceNotes<Unrestorable> in(BackupPlace place) {
      return new PlaceNotes<>(place, "unrestorable", Unrestorable.class);
    }
  }

  /** The version of a new backup. */
  public static int versionOf(boolean rotating) {
    return rotating ? VERSION_ENCRYPTED_ROTATING : VERSION_ENCRYPTED;
  }

  /** Whether it was made during a rotation, so that rows may be under earlier root keys. */
  public boolean wasRotating() {
    return version == VERSION_ROTATING
        || version == VERSION_GROUPS_ROTATING
        || version == VERSION_ENCRYPTED_ROTATING;
  }

  /** The name of the root key that the backup needs. */
  public String fingerprint() {
    return RootKey.fingerprint(rootKey);
  }

  /** When the backup began. */
  public Instant time() {
    return Instant.parse(created);
  }

  /** Whether a file of the index was damaged before it was copied. */
  public boolean hasDamagedIndex() {
    return files().stream().anyMatch(StoredFile::wasDamaged);
  }

  /** Whether everything could be read when the backup was made. */
  public boolean wasComplete() {
    return missing.isEmpty() && !hasDamagedIndex();
  }

  /** The number of blobs that no node had. */
  public long unreadable() {
    return allMissing == null ? missing.size() : allMissing.bytes / BlobList.ENTRY_BYTES;
  }

  /** The blobs that no node had; if their list is lost, those that the manifest names. */
  public BlobIds neverCopied(PlaceFiles files) throws IOException {
    var ids = new BlobIds(files.scratch());
    if (allMissing != null) {
      try {
        BlobList.read(files.place(), allMissing, ids::add);
        return ids;
      } catch (IOException damaged) {
        PlaceFiles.requireDamage(damaged);
        ids = new BlobIds(files.scratch());
      }
    }
    missing.forEach(ids::add);
    return ids;
  }

  /** The names of all files that belong to this backup alone or with others. */
  public List<StoredFile> files() {
    var all = new ArrayList<StoredFile>();
    for (var group : groups) {
      for (var file : group.files) {
        all.add(file);
        Optional.ofNullable(file.blobs).ifPresent(all::add);
      }
    }
    all.addAll(auditPieces());
    return all;
  }

  /** The pieces of all audit logs. */
  public List<StoredFile> auditPieces() {
    return auditLogs == null
        ? List.of()
        : auditLogs.stream().flatMap(log -> log.pieces.stream()).toList();
  }

  /** A maker of seals: returns the HMAC of a text. */
  @FunctionalInterface
  public interface Sealer {
    String seal(String digest) throws IOException;
  }

  /** Writes the manifest, which makes the backup exist. */
  public void write(BackupPlace place, Sealer sealer) throws IOException {
    var json = JSON.writeValueAsString(this);
    var digest = sha256(json.getBytes(StandardCharsets.UTF_8));
    var text = json + "\n" + digest + " " + sealer.seal(digest) + "\n";
    place.write(FOLDER + "/" + id, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * A manifest as read.
   *
   * @param seal verified by who has the root key
   */
  public record Sealed(Manifest manifest, String digest, String seal) {}

  /**
   * Reads a manifest.
   *
   * @throws IOException with a sentence when there is none, or it is damaged or of a later version
   */
  public static Sealed read(BackupPlace place, String id) throws IOException {
    byte[] bytes;
    try (var in = place.read(FOLDER + "/" + id)) {
      bytes = in.readAllBytes();
    } catch (FileNotFoundException missing) {
      throw new IOException("there is no backup " + id + " in " + place, missing);
    }
    var lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
    var codes = lines.length == 3 ? lines[1].split(" ", -1) : new String[0];
    if (codes.length != 2 || !codes[0].equals(sha256(lines[0].getBytes(StandardCharsets.UTF_8)))) {
      throw new IOException("the manifest of backup " + id + " is damaged");
    }
    var version = JSON.readTree(lines[0]).path("version").asInt();
    if (version < VERSION || version > VERSION_ENCRYPTED_ROTATING) {
      throw new IOException(
          "backup "
              + id
              + " has version "
              + version
              + ", and this release reads up to version "
              + VERSION_ENCRYPTED_ROTATING
              + ": use a later release");
    }
    var manifest = JSON.readValue(lines[0], Manifest.class);
    if (!manifest.isWellFormed()) {
      throw new IOException("the manifest of backup " + id + " is damaged");
    }
    return new Sealed(manifest, codes[0], codes[1]);
  }

  /**
   * Whether it has the members that every release writes. The digest does not show that, and
   * commands read all manifests of a place before they can verify a seal.
   */
  private boolean isWellFormed() {
    if (!present(id, created, cluster, zone, rootKey, sealed) || !all(missing, _ -> true)) {
      return false;
    }
    try {
      Instant.parse(created);
    } catch (DateTimeException noTime) {
      return false;
    }
    return all(groups, group -> present(group.name) && all(group.files, Manifest::isNamed))
        && (auditLogs == null
            || all(auditLogs, log -> present(log.id) && all(log.pieces, Manifest::isNamed)))
        && (allMissing == null || isNamed(allMissing))
        && (savedKeys == null || all(savedKeys, _ -> true))
        && !sealed.containsValue(null);
  }

  private static boolean isNamed(StoredFile file) {
    return present(file.name, file.source, file.stored, file.sha256)
        && (file.blobs == null || isNamed(file.blobs));
  }

  private static boolean present(@Nullable Object... members) {
    return Arrays.stream(members).allMatch(Objects::nonNull);
  }

  private static <T> boolean all(@Nullable List<T> list, Predicate<T> wellFormed) {
    return list != null && list.stream().allMatch(one -> one != null && wellFormed.test(one));
  }

  /**
   * The manifest of a backup.
   *
   * @throws IOException with a sentence when there is none, or it is damaged
   */
  public static Manifest of(BackupPlace place, String id) throws IOException {
    return read(place, id).manifest();
  }

  /** The ids of all backups, the oldest first. */
  public static List<String> ids(BackupPlace place) throws IOException {
    return place.list(FOLDER).keySet().stream()
        .map(name -> name.substring(FOLDER.length() + 1))
        .toList();
  }

  public static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(Hashes.sha256().digest(bytes));
  }
}
