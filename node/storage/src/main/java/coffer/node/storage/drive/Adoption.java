package coffer.node.storage.drive;

import coffer.durable.DurableFile;
import coffer.node.peer.SuccessorIds;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The further drives of a node that joins a cluster, before they are opened: new ones, or those of
 * its predecessor. Methods block, but not for long on a drive that hangs.
 *
 * @param store the id of the cluster
 */
public record Adoption(List<Path> drives, String store) {
  private static final Logger LOG = LoggerFactory.getLogger(Adoption.class);
  private static final int TRIAL_BYTES = 4096;

  /** The node of each drive that belongs to this cluster and can be read. Writes nothing. */
  public Map<Path, String> owners() {
    var owners = new LinkedHashMap<Path, String>();
    for (var drive : drives) {
      try {
        on(drive, DriveTimeouts.USUAL.answer(), () -> owner(drive))
            .ifPresent(node -> owners.put(drive, node));
      } catch (DriveException unreadable) {
        LOG.debug("{}", Reason.of(unreadable));
      }
    }
    return owners;
  }

  private Optional<String> owner(Path drive) throws IOException {
    return Files.isDirectory(drive)
        ? DriveIdentity.in(drive)
            .filter(found -> found.store().equals(store))
            .map(DriveIdentity::node)
        : Optional.empty();
  }

  /**
   * Checks that all folders can become drives of the node. Creates missing folders, and changes no
   * identity.
   *
   * @throws DriveException for the first folder that cannot become a drive
   */
  public void requireUsable(Path data, String node) {
    var reals = new HashMap<>(Map.of(data, new DriveFolder(data, true).realPath()));
    var byId = new HashMap<String, Path>();
    for (var drive : drives) {
      var folder = new DriveFolder(drive, false);
      var real = on(drive, DriveTimeouts.USUAL.hung(), folder::realPath);
      reals.forEach((other, its) -> Recognition.requireApart(drive, real, other, its));
      reals.put(drive, real);
      var finding = on(drive, DriveTimeouts.USUAL.hung(), () -> tried(folder, node));
      if (!finding.isAdoptable()) {
        throw Recognition.refusal(drive, finding);
      }
      var same = finding.id().map(id -> byId.put(id, drive));
      if (same.isPresent()) {
        throw new DriveException(
            "%s is a copy of %s. Give only one of them".formatted(drive, same.get()));
      }
    }
  }

  private Finding tried(DriveFolder folder, String node) throws Exception {
    var owner = owner(folder.path()).filter(other -> SuccessorIds.related(node, other));
    var finding = folder.inspect(store, owner.orElse(node));
    if (finding.isAdoptable()) {
      DurableFile.createFolders(folder.path());
      try (var _ = folder.lock()) {
        Files.delete(
            Files.write(folder.path().resolve(DriveFolder.PARTIAL), new byte[TRIAL_BYTES]));
      }
    }
    return finding;
  }

  /**
   * Transfers a drive to another node of the same cluster. The drive keeps its id and its pieces.
   *
   * @throws DriveException if it is in use, or cannot be written
   */
  public static void transfer(Path drive, String node) {
    on(
        drive,
        DriveTimeouts.USUAL.hung(),
        () -> {
          try (var _ = new DriveFolder(drive, false).lock()) {
            var before = DriveIdentity.in(drive).orElseThrow(() -> new IOException("it has gone"));
            new DriveIdentity(before.store(), node, before.id()).writeTo(drive);
            return before;
          }
        });
  }

  private static <T> T on(Path drive, Duration limit, Callable<T> work) {
    var task = new FutureTask<>(work);
    Thread.ofPlatform().name("coffer-adoption").daemon().start(task);
    try {
      return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw Recognition.refusal(drive, Finding.fault(State.FAILING, Reason.of(failed)));
    } catch (TimeoutException hung) {
      throw Recognition.refusal(drive, Finding.fault(State.HUNG, "it does not answer"));
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new DriveException("interrupted while reading " + drive);
    }
  }
}
