package coffer.node.folder.mirror;

import coffer.durable.DurableFile;
import coffer.node.config.HostFolder;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest {@link Roster} as the host folder has it. A drive that was left behind cannot know
 * that, but the host folder does, whichever drives a start finds. Methods block for a limited time.
 */
@NullMarked
final class HostRoster {
  private static final Logger LOG = LoggerFactory.getLogger(HostRoster.class);

  /** In place of the id of a drive. */
  private static final String ID = "host";

  private final HostFolder host;
  private final Fork fork;
  private final DriveTimeouts timeouts;
  private final DriveThread thread;

  /** The drives of the roster that was read or recorded last; none if there was no roster. */
  private Set<String> drives = Set.of();

  private boolean begun;
  private boolean failing;

  /** The host folder has not taken a roster that leaves a drive behind. */
  static final class Unrecorded extends IOException {
    private static final long serialVersionUID = 1L;

    Unrecorded(String message, IOException cause) {
      super(message, cause);
    }
  }

  /**
   * @param fork a copy of a store has the ids of its original, and a history of its own
   */
  HostRoster(HostFolder host, Fork fork, DriveTimeouts timeouts) {
    this.host = host;
    this.fork = fork;
    this.timeouts = timeouts;
    thread = new DriveThread(host.location().orElse(Path.of("")));
  }

  /** The host folder, for messages. */
  String name() {
    return host.location().map(path -> "the host folder " + path).orElse("the host folder");
  }

  private Path folder(Roster.Owner owner) throws IOException {
    if (host.location().isEmpty()) {
      throw new IOException("neither XDG_STATE_HOME nor HOME is set");
    }
    var ofNode = host.ofNode(owner.store(), owner.node());
    return fork.equals(Fork.ORIGINAL) ? ofNode : ofNode.resolve("copy-" + fork.id());
  }

  /** Empty also if it cannot be read: {@link Choice} then asks for more drives. */
  Optional<Roster> read(Roster.Owner owner) {
    try {
      var found =
          thread
              .ask(() -> RosterFile.in(folder(owner)))
              .within(timeouts.spinUp())
              .map(RosterFile::roster);
      drives = found.map(roster -> roster.drives().keySet()).orElse(Set.of());
      return found;
    } catch (IOException failed) {
      LOG.warn("cannot read the roster in {}: {}", name(), Reason.of(failed));
      return Optional.empty();
    }
  }

  /**
   * Records a roster that all its drives have. A host folder that is full or read-only is put up
   * with for as long as no drive is left behind.
   */
  void record(Roster roster) throws Unrecorded {
    var next = roster.drives().keySet();
    try {
      if (thread.isBusy()) {
        throw new IOException("it does not answer");
      }
      thread.ask(() -> write(roster)).within(timeouts.answer());
      failing = false;
    } catch (IOException failed) {
      // Other drives than the recorded ones at a start mean that an earlier run has missed changes.
      if (!(begun ? next.containsAll(drives) : next.equals(drives))) {
        throw new Unrecorded(
            ("%s cannot record which drives are current (%s), so an outdated one could pass for"
                    + " current. Make it writable, or name another with --host-folder")
                .formatted(name(), Reason.of(failed)),
            failed);
      }
      if (!failing) {
        LOG.error(
            "cannot write to {}, so the node will stop when a drive fails: {}",
            name(),
            Reason.of(failed));
      }
      failing = true;
    }
    drives = next;
    begun = true;
  }

  private boolean write(Roster roster) throws IOException {
    var folder = folder(roster.owner());
    var file = new RosterFile(ID, false, roster);
    try {
      file.update(folder);
    } catch (IOException missingDamagedOrLater) {
      DurableFile.createFolders(folder);
      file.create(folder);
    }
    return true;
  }
}
