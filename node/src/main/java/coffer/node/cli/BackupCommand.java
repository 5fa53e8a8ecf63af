package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.backup.Backup;
import coffer.node.backup.Prune;
import coffer.node.backup.Verification;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.SavedKeys;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.service.KeyCustody;
import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.config.OptionNumber;
import coffer.node.config.Quantities;
import coffer.node.config.RememberedMount;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.peer.route.WireJson;
import coffer.node.runtime.Count;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer backup}. */
@LocalOnly("it handles key material")
@Command(
    name = "backup",
    customSynopsis = {
      "coffer backup --to PLACE [OPTIONS]",
      "       coffer backup (list|verify|prune) --to PLACE [OPTIONS]"
    },
    description = {
      "Backs up a running node, or the whole cluster that it belongs to. Backups are incremental.",
      "A backup contains the root key only if a passphrase or an external key seals it. Otherwise"
          + " it exits with 1 until coffer root-key export has been run."
    },
    subcommands = {
      BackupCommand.ListBackups.class,
      BackupCommand.Verify.class,
      BackupCommand.PruneBackups.class
    })
final class BackupCommand implements Runnable {
  @Mixin private Place place = new Place();

  @Option(
      names = "--limit",
      paramLabel = "SIZE",
      description = "maximum bytes per second to read from the node (default: 100MiB)")
  private String limit = "100MiB";

  @Mixin private FolderOptions folder = new FolderOptions();

  /** The options that all verbs have: where the backups are, and the form of the output. */
  static final class Place {
    @Option(
        names = {"--to", "--from"},
        paramLabel = "PLACE",
        description =
            "a folder or s3://BUCKET/PREFIX; credentials, region and endpoint are configured as for"
                + " the AWS CLI")
    private @Nullable String place;

    @Option(names = "--json", description = "prints JSON instead of text")
    private boolean json;

    /** Prints a remark, which must not get between a script and its JSON. */
    void tell(String text) {
      (json ? System.err : System.out).println("coffer: " + text);
    }

    /** Prints a result as one line. */
    void print(Object value, String text) {
      System.out.println(json ? WireJson.text(value) : text);
    }

    void open(Work work) {
      try (var named = Places.of("--to", place)) {
        work.in(named);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  /** A backup in JSON. A manifest has sealed keys too. */
  record Summary(
      String id,
      String created,
      String rootKey,
      long blobs,
      long bytes,
      long unreadable,
      boolean damagedIndex) {
    static Summary of(Manifest backup) {
      return new Summary(
          backup.id(),
          backup.created(),
          backup.fingerprint(),
          backup.blobs(),
          backup.bytes(),
          backup.unreadable(),
          backup.hasDamagedIndex());
    }
  }

  /** What a verb does with the backups. */
  @FunctionalInterface
  interface Work {
    void in(BackupPlace place) throws IOException;
  }

  @Override
  public void run() {
    place.open(this::make);
  }

  private void make(BackupPlace named) throws IOException {
    var remembered =
        Places.folderOf(place.place)
            .flatMap(to -> RememberedMount.of(folder.configured().hostFolder(), to));
    remembered.ifPresent(RememberedMount::requireForBackup);
    var result =
        Backup.run(
            () -> folder.settings().data(),
            named,
            Quantities.rate("--limit", limit),
            KeyAdvice.isDeclaredSaved(System.getenv()),
            Clock.systemUTC(),
            place::tell);
    remembered.ifPresent(RememberedMount::remember);
    var made = result.manifest();
    place.print(
        Summary.of(Manifest.of(named, made.id())),
        "coffer: backup %s in %s: %s, %s written"
            .formatted(made.id(), named, Count.of(made.blobs(), "new blob"), size(made.bytes())));
    place.tell("it needs root key " + made.fingerprint());
    place.tell(KeyAdvice.of(result));
    if (made.hasDamagedIndex()) {
      throw new StartException(
          "the store's index is damaged, and so is this backup. To save what is intact, restore it"
              + " into an empty folder with --skip-damaged");
    }
    if (!made.missing().isEmpty()) {
      throw new StartException(
          ("the backup is incomplete: no node can read %s. All other objects were backed up."
                  + " Start the nodes that are down and back up again; coffer check shows what is"
                  + " lost")
              .formatted(Count.of(made.unreadable(), "blob")));
    }
    if (hasTwoHistories(folder.settings().data())) {
      throw new StartException(
          "the store has two histories, and the backup has only one: see coffer status, and prune"
              + " no backups");
    }
    if (!result.keyCustody().isSaved()) {
      throw new StartException(
          "the data is saved, but cannot be restored once this machine is lost: "
              + KeyAdvice.wayOut(result.keyCustody()));
    }
  }

  private boolean hasTwoHistories(Path data) {
    try {
      return AdminClient.statusOf(data).hasTwoHistories();
    } catch (AdminException silent) {
      place.tell("warning: the health of the store is unknown: " + Reason.of(silent));
      return false;
    }
  }

  @Command(name = "list", description = "Shows the backups.")
  static final class ListBackups implements Runnable {
    @Mixin private Place place = new Place();

    @Override
    public void run() {
      place.open(this::list);
    }

    private void list(BackupPlace named) throws IOException {
      var ids = Manifest.ids(named);
      for (var each : ids) {
        try {
          var manifest = Manifest.of(named, each);
          place.print(
              Summary.of(manifest),
              "%s  %s  root key %s  %s, %s written%s%s"
                  .formatted(
                      each,
                      manifest.created(),
                      manifest.fingerprint(),
                      Count.of(manifest.blobs(), "new blob"),
                      size(manifest.bytes()),
                      manifest.missing().isEmpty()
                          ? ""
                          : ", without " + Count.of(manifest.unreadable(), "unreadable blob"),
                      manifest.hasDamagedIndex() ? ", with a damaged index" : ""));
        } catch (IOException damaged) {
          place.print(
              Map.of("id", each, "error", Reason.of(damaged)), each + "  " + Reason.of(damaged));
        }
      }
      if (ids.isEmpty() && !place.json) {
        System.out.println("no backups in " + named);
      }
    }
  }

  @Command(name = "verify", description = "Reads the backups as a restore does.")
  static final class Verify implements Runnable {
    @Mixin private Place place = new Place();

    @Option(names = "--backup", paramLabel = "ID", description = "only this backup (default: all)")
    private @Nullable String id;

    @Option(
        names = "--root-key",
        paramLabel = "FILE",
        description =
            "copy of the root key, to check the index and name damaged objects if no node is"
                + " running")
    private @Nullable String rootKey;

    @Mixin private FolderOptions folder = new FolderOptions();

    @Override
    public void run() {
      place.open(this::verify);
    }

    private void verify(BackupPlace named) throws IOException {
      var ids = id == null ? Manifest.ids(named) : List.of(id);
      if (ids.isEmpty()) {
        throw new StartException("there are no backups in " + named);
      }
      boolean declared = KeyAdvice.isDeclaredSaved(System.getenv());
      var keys =
          new VerifyKeys(
              folder,
              SavedKeys.in(named),
              Optional.ofNullable(rootKey).map(UserPath::of),
              place::tell);
      Verification.Result found;
      try (keys) {
        found = Verification.run(named, ids, Clock.systemUTC(), keys::of, place::tell);
      }
      if (!found.unopened().isEmpty()) {
        place.tell(
            "not checked without the root key: the seal and the content of the index of %s. Pass --data of a running node, or the root key as for coffer restore, which also gives the names of damaged objects"
                .formatted(Count.of(found.unopened().size(), "backup")));
      }
      if (!found.problems().isEmpty()) {
        throw new StartException(
            "the backups in "
                + named
                + " are damaged: the next backup copies the affected data again if the cluster"
                + " still has it");
      }
      if (keys.lastRefusal().isPresent()) {
        throw new StartException(
            "the data is intact, but a restore of backup %s would fail: %s"
                .formatted(ids.getLast(), keys.lastRefusal().get()));
      }
      if (!declared && !keys.unsaved().isEmpty()) {
        throw new StartException(
            ("the data is intact, but the backups lack root key %s, and no copy of it is known:"
                    + " pass your copy with --root-key, or %s")
                .formatted(
                    String.join(" and ", keys.unsaved()), KeyAdvice.wayOut(KeyCustody.ON_MACHINE)));
      }
      place.print(
          found,
          "coffer: %s verified: %s, %s read"
              .formatted(
                  Count.of(found.backups(), "backup"),
                  Count.of(found.blobs(), "blob"),
                  size(found.bytes())));
      tellKeys(named, ids);
    }

    private void tellKeys(BackupPlace named, List<String> ids) throws IOException {
      var byKey = new LinkedHashMap<String, List<String>>();
      for (var each : ids) {
        byKey
            .computeIfAbsent(Manifest.of(named, each).fingerprint(), key -> new ArrayList<>())
            .add(each);
      }
      byKey.forEach(
          (key, its) ->
              place.tell(
                  "root key %s is needed by %s (newest: %s)"
                      .formatted(key, Count.of(its.size(), "backup"), its.getLast())));
    }
  }

  @Command(name = "prune", description = "Deletes old backups.")
  static final class PruneBackups implements Runnable {
    @Mixin private Place place = new Place();

    @Option(names = "--keep", paramLabel = "N", description = "keeps the newest N backups")
    private @Nullable String keep;

    @Option(
        names = "--older-than",
        paramLabel = "AGE",
        description = "deletes backups older than AGE, for example 30d")
    private @Nullable String olderThan;

    @Override
    public void run() {
      place.open(this::prune);
    }

    private void prune(BackupPlace named) throws IOException {
      if (keep == null && olderThan == null) {
        throw new StartException("coffer backup prune needs --keep or --older-than");
      }
      var count = OptionNumber.within("--keep", keep, 1, 1_000_000);
      var gone =
          Prune.run(
              named,
              count.isPresent() ? Optional.of(count.getAsInt()) : Optional.empty(),
              Optional.ofNullable(olderThan).map(age -> Quantities.age("--older-than", age)),
              Clock.systemUTC());
      if (gone.lastSound() != null) {
        place.tell(
            "kept backup "
                + gone.lastSound()
                + ", because all later ones are incomplete or damaged");
      }
      for (var each : gone.keptForKey()) {
        place.tell("kept backup " + each + ", because others that stay lack their root key");
      }
      gone.backups().forEach(each -> place.tell("deleted backup " + each));
      place.print(
          gone,
          "coffer: %s left, %s freed"
              .formatted(Count.of(gone.left(), "backup"), size(gone.bytes())));
    }
  }

  static String size(long bytes) {
    return bytes < 10L << 20
        ? "%,d KiB".formatted((bytes + 1023) >> 10)
        : "%,d MiB".formatted(bytes >> 20);
  }
}
