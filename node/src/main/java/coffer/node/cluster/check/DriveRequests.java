package coffer.node.cluster.check;

import coffer.kms.stage.Reason;
import coffer.node.cluster.status.BlobCounts;
import coffer.node.runtime.Count;
import coffer.node.storage.drive.DriveException;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The node's side of {@code coffer drive}. Blocks. */
public final class DriveRequests {
  private final Drives drives;
  private final List<Path> configured;
  private final Supplier<BlobCounts> blobs;
  private final Function<String, Optional<String>> objectionToDraining;

  /**
   * @param configured the further drives that the settings name
   * @param blobs the state of the store's blobs now
   */
  public DriveRequests(
      Drives drives,
      List<Path> configured,
      Supplier<BlobCounts> blobs,
      Function<String, Optional<String>> objectionToDraining) {
    this.objectionToDraining = objectionToDraining;
    this.drives = drives;
    this.configured = configured;
    this.blobs = blobs;
  }

  public DriveAnswer answer(Question.Drive asked) {
    var folder = Optional.ofNullable(asked.folder()).map(Path::of);
    try {
      return switch (asked.action()) {
        case LIST -> answer(null, null);
        case ADD -> answer(drives.add(folder.orElseThrow()), null);
        case DRAIN, REPLACE, REMOVE -> change(asked, folder);
      };
    } catch (DriveException refused) {
      return answer(null, Reason.of(refused));
    }
  }

  private DriveAnswer change(Question.Drive asked, Optional<Path> folder) {
    var name = Objects.requireNonNull(asked.drive());
    var all = drives.status();
    var found =
        all.stream()
            .filter(one -> one.id().equals(name) || one.path().toString().equals(name))
            // Of two that have changed places, the one that is there.
            .min(Comparator.comparing(one -> one.state().isFault()));
    if (found.isEmpty()) {
      var known = all.stream().map(one -> one.path().toString()).collect(Collectors.joining(", "));
      return answer(null, "this node has no drive " + name + ", only " + known);
    }
    var drive = found.get();
    if (asked.action() == Question.Drive.Action.DRAIN) {
      boolean begins = drive.state().inService() && !drive.leaving();
      var objection =
          begins && !asked.force()
              ? objectionToDraining.apply(drive.id())
              : Optional.<String>empty();
      return objection.isPresent()
          ? answer(
              null,
              "without %s, %s, or start the drain anyway with --force"
                  .formatted(drive.path(), objection.get()))
          : answer(drives.drain(drive.id()), null);
    }
    if (drive.state().isFault() && !asked.force()) {
      var risk = risk(drive);
      if (risk.isPresent()) {
        return answer(null, risk.get());
      }
    }
    if (asked.action() == Question.Drive.Action.REPLACE) {
      return answer(drives.replace(drive.id(), folder), null);
    }
    drives.forget(drive.id());
    return answer(drive, null);
  }

  /**
   * Giving up a drive deletes nothing, so a count that may take hours is not waited for. But blobs
   * that are known to need it would be reported as lost, although it may only be unmounted.
   */
  private Optional<String> risk(DriveStatus drive) {
    return Optional.ofNullable(blobs.get().unavailable())
        .filter(count -> count > 0)
        .map(
            count ->
                ("%s cannot be read now, and may be lost with %s: bring back drives or nodes"
                        + " first, or give the drive up with --force")
                    .formatted(Count.of(count, "blob"), drive.path()));
  }

  private DriveAnswer answer(@Nullable DriveStatus subject, @Nullable String refusal) {
    return new DriveAnswer(
        drives.status().stream().map(this::shown).toList(),
        subject == null ? null : shown(subject),
        refusal);
  }

  private DriveAnswer.Drive shown(DriveStatus drive) {
    boolean shared =
        !drive.fileSystem().isEmpty()
            && drives.status().stream()
                .filter(other -> !other.id().equals(drive.id()) && other.state().inService())
                .anyMatch(other -> other.fileSystem().equals(drive.fileSystem()));
    return DriveAnswer.Drive.of(
        drive, drive.dataFolder() || configured.contains(drive.path()), shared);
  }
}
