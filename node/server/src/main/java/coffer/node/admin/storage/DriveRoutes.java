package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.runtime.Count;
import coffer.node.storage.drive.DriveException;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.drive.RemoteFolders;
import coffer.stage.Reason;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The operations on a node's drives. A drive is named by its id, its folder or {@code data}.
 *
 * @param configured the further drives that the settings name
 * @param status the status of the store now
 * @param objectionToDraining why the drain of the drive with an id must not begin, if so
 */
public record DriveRoutes(
    Drives drives,
    List<Path> configured,
    RemoteFolders remoteFolders,
    Supplier<ClusterStatus> status,
    Function<String, Optional<String>> objectionToDraining) {

  /** The code of a refusal that {@code force} overrides. */
  public static final String FORCE_REQUIRED = "ForceRequired";

  /** A new drive, or one whose drain is to be cancelled. */
  public record Add(String folder) {}

  /** A drive to drain or remove. */
  public record Change(String drive, boolean force) {}

  /**
   * A drive to give up.
   *
   * @param folder of its successor; null for its own
   */
  public record Replace(String drive, @Nullable String folder, boolean force) {}

  public static final AdminRoute<AdminRoute.None, DriveAnswer> LIST =
      AdminRoute.get("drives", "ListDrives", AdminRoute.None.class, DriveAnswer.class);
  public static final AdminRoute<Add, DriveAnswer> ADD =
      AdminRoute.post("drives/add", "AddDrive", Add.class, DriveAnswer.class);
  public static final AdminRoute<Change, DriveAnswer> DRAIN =
      AdminRoute.post("drives/drain", "DrainDrive", Change.class, DriveAnswer.class);
  public static final AdminRoute<Replace, DriveAnswer> REPLACE =
      AdminRoute.post("drives/replace", "ReplaceDrive", Replace.class, DriveAnswer.class);
  public static final AdminRoute<Change, DriveAnswer> REMOVE =
      AdminRoute.post("drives/remove", "RemoveDrive", Change.class, DriveAnswer.class);

  public void addTo(AdminApi api) {
    api.add(LIST, (_, call) -> answer(call, null));
    api.add(ADD, changing((asked, call) -> drives.add(folder(asked.folder(), call))));
    api.add(DRAIN, changing((asked, _) -> drain(asked)));
    api.add(REPLACE, changing(this::replace));
    api.add(REMOVE, changing((asked, _) -> remove(asked)));
  }

  private <I> AdminApi.Handler<I, DriveAnswer> changing(
      BiFunction<I, AdminCall, DriveStatus> change) {
    return (asked, call) -> {
      try {
        return answer(call, change.apply(asked, call));
      } catch (DriveException refused) {
        throw AdminException.conflict(Reason.of(refused));
      }
    };
  }

  private DriveStatus drain(Change asked) {
    var drive = named(asked.drive());
    if (drive.state().inService() && !drive.leaving() && !asked.force()) {
      var objection = objectionToDraining.apply(drive.id());
      if (objection.isPresent()) {
        throw forceRequired(
            "without %s, %s, or start the drain anyway with --force"
                .formatted(drive.path(), objection.get()));
      }
    }
    return drives.drain(drive.id());
  }

  private DriveStatus replace(Replace asked, AdminCall call) {
    var drive = named(asked.drive());
    var folder = Optional.ofNullable(asked.folder()).map(text -> folder(text, call));
    requireDispensable(drive, asked.force());
    return drives.replace(drive.id(), folder);
  }

  private DriveStatus remove(Change asked) {
    var drive = named(asked.drive());
    requireDispensable(drive, asked.force());
    drives.forget(drive.id());
    return drive;
  }

  private DriveStatus named(String name) {
    var all = drives.status();
    var path = name.startsWith("/") ? absolute(name) : null;
    return all.stream()
        .filter(
            one ->
                one.id().equals(name)
                    || one.path().equals(path)
                    || (one.dataFolder() && name.equals(DriveReport.DATA_FOLDER)))
        // Of two that have changed places, the one that is there.
        .min(Comparator.comparing(one -> one.state().isFault()))
        .orElseThrow(
            () ->
                AdminException.notFound(
                    "this node has no drive %s, only %s"
                        .formatted(
                            name,
                            all.stream()
                                .map(one -> one.path().toString())
                                .collect(Collectors.joining(", ")))));
  }

  /** The folders of the node's drives and settings were chosen by someone with a shell here. */
  private Path folder(String text, AdminCall call) {
    var path = absolute(text);
    if (!call.isLocal()
        && !configured.contains(path)
        && drives.status().stream().noneMatch(drive -> drive.path().equals(path))) {
      remoteFolders.require(path);
    }
    return path;
  }

  private static Path absolute(String text) {
    // Paths are shown in logs and terminals.
    if (!text.startsWith("/") || text.chars().anyMatch(Character::isISOControl)) {
      throw AdminException.invalid(
          "a folder of the node is named by its absolute path, without control characters");
    }
    try {
      return Path.of(text).normalize();
    } catch (InvalidPathException unusable) {
      throw AdminException.invalid("the node cannot use that path: " + unusable.getReason());
    }
  }

  /**
   * Giving up a drive deletes nothing, so a count that may take hours is not waited for. But blobs
   * that are known to need it would be reported as lost, although it may only be unmounted.
   */
  private void requireDispensable(DriveStatus drive, boolean force) {
    if (drive.state().isFault() && !force) {
      requireDispensable(drive.path(), status.get());
    }
  }

  private static void requireDispensable(Path drive, ClusterStatus status) {
    var unavailable = status.blobs().unavailable();
    if (unavailable != null && unavailable > 0) {
      throw forceRequired(
          ("%s cannot be read now, and may be lost with %s: bring back drives or nodes"
                  + " first, or give the drive up with --force")
              .formatted(Count.of(unavailable, "blob"), drive));
    }
    long onReadOnlyDrives = status.countOf(ConditionKind.BLOBS_ON_READ_ONLY_DRIVES);
    if (onReadOnlyDrives > 0) {
      throw forceRequired(
          ("%s can be read only with drives that take no writes, and may be lost with %s: add"
                  + " drives and wait for the repair, or give the drive up with --force")
              .formatted(Count.of(onReadOnlyDrives, "blob"), drive));
    }
  }

  private static AdminException forceRequired(String message) {
    return new AdminException(409, FORCE_REQUIRED, message);
  }

  private DriveAnswer answer(AdminCall call, @Nullable DriveStatus subject) {
    var all = drives.status();
    return new DriveAnswer(
        call.self().name(),
        all.stream().map(drive -> shown(drive, all)).toList(),
        subject == null ? null : shown(subject, all));
  }

  private DriveAnswer.Drive shown(DriveStatus drive, List<DriveStatus> all) {
    boolean shared =
        !drive.fileSystem().isEmpty()
            && all.stream()
                .filter(other -> !other.id().equals(drive.id()) && other.state().inService())
                .anyMatch(other -> other.fileSystem().equals(drive.fileSystem()));
    return DriveAnswer.Drive.of(
        drive, drive.dataFolder() || configured.contains(drive.path()), shared);
  }
}
