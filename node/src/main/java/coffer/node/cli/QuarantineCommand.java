package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.node.admin.storage.QuarantineRoutes;
import coffer.node.admin.storage.QuarantineRoutes.Listing;
import coffer.node.cli.option.StoreOptions;
import coffer.node.config.DataFolder;
import coffer.node.runtime.Count;
import coffer.node.runtime.clock.DurationText;
import coffer.node.storage.quarantine.QuarantineFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs of {@code coffer quarantine}. */
@Command(
    name = "quarantine",
    description =
        "Lists a node's blobs that the index does not reference, or resumes its paused sweep.",
    subcommands = {QuarantineCommand.ListBlobs.class, QuarantineCommand.Resume.class})
final class QuarantineCommand {
  private static final int SHOWN_MAX = 20;

  @Command(
      name = "list",
      description = {
        "Lists a node's blobs that the index does not reference.",
        "With --data, the node may be stopped. --json prints all listed blobs."
      })
  static final class ListBlobs implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      var listing = listing();
      var options = store.asText().isEmpty() ? "" : " " + store.asText();
      store.print(listing, () -> text(listing, options));
    }

    private Listing listing() {
      try (var admin = store.admin()) {
        OneNode.require(store, admin);
        return admin.call(QuarantineRoutes.LIST);
      } catch (AdminException unserved) {
        return stored(
            store.folder().filter(_ -> store.node().isEmpty()).orElseThrow(() -> unserved));
      }
    }

    private static Listing stored(Path data) {
      DataFolder.openUnlocked(data);
      try {
        return Listing.of(QuarantineFile.read(data));
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  @Command(
      name = "resume",
      description = {
        "Resumes the paused sweep of a running node.",
        "The listed blobs are then deleted at the end of their quarantine."
      })
  static final class Resume implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var admin = store.admin()) {
        OneNode.require(store, admin);
        var resumed = admin.call(QuarantineRoutes.RESUME);
        store.confirm(
            resumed,
            resumed.wasPaused()
                ? "the sweep has resumed; "
                    + Count.of(resumed.count(), "blob")
                    + " will be deleted after the quarantine period"
                : "the sweep is not paused");
      }
    }
  }

  private static String text(Listing listing, String options) {
    var blobs = listing.blobs();
    if (blobs.isEmpty()) {
      return Count.of(listing.count(), "blob") + " in quarantine\n" + advice(listing, options);
    }
    var row = "%-32s  %-20s  %-20s  %s\n";
    var text = new StringBuilder(row.formatted("BLOB", "WRITTEN", "IN QUARANTINE SINCE", "SERVED"));
    for (var blob : blobs.subList(0, Math.min(SHOWN_MAX, blobs.size()))) {
      var served = DurationText.text(blob.servedSeconds() * 1000);
      text.append(row.formatted(blob.id(), blob.written(), blob.since(), served));
    }
    boolean sample = blobs.size() < listing.count();
    if (blobs.size() > SHOWN_MAX) {
      text.append("... --json prints %s\n".formatted(sample ? blobs.size() : "all"));
    }
    text.append(
        "%s in quarantine%s written from %s to %s\n"
            .formatted(
                Count.of(listing.count(), "blob"),
                sample ? "; a sample of %d was".formatted(blobs.size()) : ",",
                blobs.getFirst().written(),
                blobs.getLast().written()));
    return text + advice(listing, options);
  }

  private static String advice(Listing listing, String options) {
    return listing.paused()
        ? """
        The sweep is PAUSED: interrupted writes cannot explain this many blobs, so none is deleted.
        If objects are missing, stop the node and restore the correct raft/ and index/ folders.
        After coffer recover, first restore the lost objects that you need.
        If no objects are missing: coffer quarantine resume%s
        """
            .formatted(options)
        : "";
  }
}
